// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpText;
import org.crdt4j.op.OperationObject;
import org.junit.jupiter.api.Test;

class DeletedObjectsTest {

    private static final long SEED = 39;
    private static final String LETTERS = "ab\u0000é\ud83d\uffff";

    private final Random random = new Random(SEED);

    private String name() {
        StringBuilder name = new StringBuilder("n");
        for (int left = random.nextInt(5); left > 0; left--) {
            name.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return name.toString();
    }

    private long number() {
        return Math.max(1, Long.MAX_VALUE >>> random.nextInt(Long.SIZE));
    }

    private VersionVector clock() {
        VersionVector clock = VersionVector.empty();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            clock = clock.with(ReplicaId.of(1 + random.nextInt(4)), number());
        }
        return clock;
    }

    private DeletedObject deleted(String name) {
        var type = random.nextBoolean() ? OperationObject.of(OpText.type()) : OperationObject.of(OpSequence.type());
        return new DeletedObject(name, type, number(), clock());
    }

    @Test
    void behavesLikeASortedMap() {
        System.out.println("seed " + SEED);
        DeletedObjects table = new DeletedObjects();
        TreeMap<String, DeletedObject> model = new TreeMap<>();
        for (int step = 0; step < 1_500; step++) {
            String name = name();
            if (step >= 1_000 && !model.isEmpty()) {
                table.remove(model.pollLastEntry().getKey());
            } else if (model.remove(name) != null) {
                table.remove(name);
            } else {
                model.put(name, deleted(name));
                table.add(model.get(name));
            }
            String probe = name();
            Map.Entry<String, DeletedObject> ceiling = model.ceilingEntry(probe);
            assertEquals(model.get(probe), table.get(probe));
            assertEquals(ceiling == null ? null : ceiling.getValue(), table.ceiling(probe));
            assertEquals(model.size(), table.size());
            if (step % 50 == 0) {
                VersionVector seen = clock().join(clock());
                assertEquals(
                        model.values().stream()
                                .filter(object -> !seen.covers(object.clock()))
                                .toList(),
                        table.since(seen));
            }
        }
    }
}
