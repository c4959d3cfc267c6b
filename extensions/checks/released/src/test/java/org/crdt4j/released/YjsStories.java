// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.crdt4j.replica.Replica;

/** Programs with Yjs documents. */
public final class YjsStories implements Stories {
    private final VirtualCluster cluster = new VirtualCluster();

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        return Map.of("Yjs edits in turns", this::yjsEditsInTurns);
    }

    /** Yjs orders concurrent edits by random numbers, so these are not concurrent. */
    private String yjsEditsInTurns() {
        Subjects subjects = new Subjects(List.of(YjsWorkload.class.getName()));
        Replica[] editors = {
            cluster.open(subjects.register(cluster.builder(4))), cluster.open(subjects.register(cluster.builder(5)))
        };
        subjects.fill(editors[0]);
        Random random = new Random(0);
        for (int turn = 0; turn < 6; turn++) {
            cluster.pass(Duration.ofDays(10), editors);
            Replica editor = editors[turn % 2];
            for (int change = 0; change < 20; change++) {
                subjects.change(editor, editor::update, random);
            }
        }
        cluster.sync(editors);
        return subjects.values(editors[0]).toString();
    }
}
