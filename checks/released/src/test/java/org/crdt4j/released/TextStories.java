// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.crdt4j.replica.Replica;

/** Programs for 0.2.0, with texts, lists and Yjs documents. */
public final class TextStories implements Stories {
    private static final Duration A_WHILE = Duration.ofMinutes(15);

    private final VirtualCluster cluster = new VirtualCluster();
    private final Replica ann = cluster.open(1);
    private final Replica bob = cluster.open(2);
    private final Replica cyd = cluster.open(3);

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        return Map.of(
                "move beside a removal", this::moveBesideARemoval,
                "Yjs edits in turns", this::yjsEditsInTurns,
                "random texts and lists", () -> RandomStory.play(SequenceWorkload.class, Duration.ofMinutes(1)),
                "random texts and lists, 40 days away",
                        () -> RandomStory.play(SequenceWorkload.class, Duration.ofDays(40)));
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

    private String moveBesideARemoval() {
        ann.movableList("songs").addAll(List.of("one", "two", "three", "four"));
        cluster.pass(A_WHILE, ann, bob, cyd);
        cyd.movableList("songs").move(0, 2);
        cyd.movableList("songs").add(2, "five");
        ann.movableList("songs").remove(2);
        cluster.pass(Duration.ofDays(10), ann, bob);
        cluster.pass(A_WHILE, ann, bob, cyd);
        return Subjects.text(bob.movableList("songs").snapshot());
    }
}
