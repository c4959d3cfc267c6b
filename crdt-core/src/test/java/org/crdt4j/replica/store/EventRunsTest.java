// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** Runs of events in lock step with a plain tree. Replay one history with {@code -Dtest=EventRunsTest -Dcrdt4j.seed=SEED}. */
class EventRunsTest {

    private static final int HISTORIES = Scale.of(20);
    private static final int STEPS = 6_000;
    private static final ObjectEntry<?, ?, ?>[] OBJECTS = new ObjectEntry<?, ?, ?>[16];

    static {
        ReplicaContext context = ReplicaContext.of(ReplicaId.of(9), new HybridClock(() -> Instant.EPOCH));
        for (int i = 0; i < OBJECTS.length; i++) {
            OBJECTS[i] = ObjectEntry.of("object" + i, ResettableCounter.type(), context);
        }
    }

    private final EventRuns runs = new EventRuns();
    private final TreeMap<Long, ObjectEntry<?, ?, ?>> tree = new TreeMap<>();

    private void put(long number, ObjectEntry<?, ?, ?> object) {
        runs.put(number, object);
        tree.put(number, object);
    }

    private void remove(long number) {
        runs.remove(number);
        tree.remove(number);
    }

    private void check(long number, String name) {
        assertSame(tree.get(number), runs.get(number), name);
        assertEquals(tree.isEmpty(), runs.isEmpty(), name);
        assertEquals(tree.isEmpty() ? 0 : tree.lastKey(), runs.last(), name);
    }

    private void checkAbove(long number, String name) {
        List<ObjectEntry<?, ?, ?>> above = new ArrayList<>();
        runs.forEachAbove(number, (event, object) -> above.add(object));
        assertEquals(new ArrayList<>(tree.tailMap(number, false).values()), above, name);
    }

    @Test
    void anyHistory_isThatOfATree() {
        Long only = Long.getLong("crdt4j.seed");
        long first = only == null ? 0 : only;
        for (long seed = first; seed < (only == null ? HISTORIES : only + 1); seed++) {
            run(new Random(seed), "seed " + seed);
        }
    }

    @Test
    void retain_readsOnlyItsPortion_andMayEmptyIt() {
        for (long number = 1; number <= 10_000; number++) {
            put(number, OBJECTS[0]);
        }
        List<Long> read = new ArrayList<>();
        long next = runs.retain(3_000, 4, (event, object) -> !read.add(event));
        assertEquals(4 * 256, read.size());
        assertEquals(read.get(read.size() - 1) + 1, next);
        read.forEach(tree::remove);
        put(3_000, OBJECTS[1]);
        assertEquals(tree.size(), runs.size());
        check(3_000, "inside");
        check(next, "behind");
        checkAbove(0, "all");
    }

    /* first it grows, most of it in order; then it shrinks to nothing; both several times */
    private void run(Random random, String name) {
        int late = 1 + random.nextInt(20);
        for (int step = 0; step < STEPS; step++) {
            boolean grows = step % 2_000 < 1_000;
            long last = tree.isEmpty() ? 0 : tree.lastKey();
            long number = grows && random.nextInt(late) > 0
                    ? last + 1 + random.nextInt(3)
                    : 1 + (long) (random.nextDouble() * last);
            if (grows || random.nextInt(10) == 0) {
                put(number, OBJECTS[random.nextInt(OBJECTS.length)]);
            } else if (!tree.isEmpty()) {
                remove(random.nextBoolean() ? tree.floorKey(Math.max(number, tree.firstKey())) : tree.firstKey());
            }
            if (step % 500 == 250) {
                long odd = random.nextInt(2);
                for (long from = 0; from >= 0; ) {
                    from = runs.retain(from, 1 + random.nextInt(3), (event, object) -> event % 2 == odd);
                }
                tree.keySet().removeIf(event -> event % 2 != odd);
            }
            check(number, name);
            if (step % 100 == 0) {
                checkAbove(number, name);
                checkAbove(0, name);
            }
        }
        while (!tree.isEmpty()) {
            remove(tree.lastKey());
        }
        check(1, name);
    }
}
