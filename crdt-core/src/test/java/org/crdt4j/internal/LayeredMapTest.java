// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

final class LayeredMapTest {

    @Test
    void randomWrites_matchAHashMap_andLeaveSnapshotsAlone() {
        for (int seed = 0; seed < Scale.of(6); seed++) {
            Random random = new Random(seed);
            LayeredMap<Integer, Integer> map = new LayeredMap<>();
            Map<Integer, Integer> model = new HashMap<>();
            List<Map<Integer, Integer>> snapshots = new ArrayList<>();
            List<Map<Integer, Integer>> expected = new ArrayList<>();
            for (int step = 0; step < 2_000; step++) {
                int key = random.nextInt(600);
                if (random.nextInt(10) < (step < 1_200 ? 2 : 9)) {
                    assertEquals(model.remove(key) != null, map.remove(key), "seed " + seed);
                } else {
                    model.put(key, step);
                    map.put(key, step);
                }
                assertEquals(model.get(key), map.get(key), "seed " + seed);
                assertEquals(model.size(), map.size(), "seed " + seed);
                if (random.nextInt(1 + 5 * (seed % 3)) == 0) {
                    Map<Integer, Integer> snapshot = map.snapshot();
                    if (step % 10 == 0) {
                        snapshots.add(snapshot);
                        expected.add(new HashMap<>(model));
                        map = new LayeredMap<>(snapshot);
                    }
                }
            }
            assertEquals(expected, snapshots, "lookups, seed " + seed);
            assertEquals(snapshots, expected, "iteration, seed " + seed);
        }
    }

    @Test
    void writeAfterASnapshot_readsFewKeys() {
        AtomicInteger hashed = new AtomicInteger();
        record Key(int number, AtomicInteger hashed) {
            @Override
            public boolean equals(Object object) {
                return object instanceof Key other && number == other.number;
            }

            @Override
            public int hashCode() {
                hashed.incrementAndGet();
                return number;
            }
        }
        LayeredMap<Key, Boolean> map = new LayeredMap<>();
        for (int number = 0; number < 5_000; number++) {
            map.put(new Key(number, hashed), true);
            map.snapshot();
        }
        assertEquals(5_000, map.size());
        assertTrue(hashed.get() < 5_000 * 50, hashed.get() + " hashes");
    }
}
