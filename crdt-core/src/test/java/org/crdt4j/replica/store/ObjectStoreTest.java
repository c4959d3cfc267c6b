// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.message.BatchLimits;
import org.junit.jupiter.api.Test;

/** Both indexes in lock step with a plain tree. Replay one history with {@code -Dtest=ObjectStoreTest -Dcrdt4j.seed=SEED}. */
class ObjectStoreTest {

    private static final int HISTORIES = Scale.of(4);
    private static final int STEPS = 6_000;
    private static final int NAMES = 8 * SortedObjects.LONGEST;
    private static final int COLLIDING_BITS = 7;
    private static final HybridClock CLOCK = new HybridClock(() -> Instant.EPOCH);
    private static final ReplicaContext CONTEXT = ReplicaContext.of(ReplicaId.of(9), CLOCK);
    private static final ReplicaSettings SETTINGS = new ReplicaSettings(
            Codec.standard(), CLOCK, () -> 0, new SyncRules(), BatchLimits.STANDARD, 0, new ForeignClasses());

    private ObjectStore objects = new ObjectStore(SETTINGS, () -> CONTEXT, new ChangeIndex());
    private final TreeMap<String, ObjectEntry<?, ?, ?>> tree = new TreeMap<>();

    /* the first names all have the same hash, since "Aa" and "BB" have */
    private static String name(int number) {
        if (number >> COLLIDING_BITS > 0) {
            return "object/" + number;
        }
        return Integer.toBinaryString(number | 1 << COLLIDING_BITS)
                .replace("0", "Aa")
                .replace("1", "BB");
    }

    private void put(String name) {
        ObjectEntry<?, ?, ?> entry = ObjectEntry.of(name, ResettableCounter.type(), CONTEXT);
        objects.put(entry);
        tree.put(name, entry);
    }

    private void remove(String name) {
        ObjectEntry<?, ?, ?> entry = tree.remove(name);
        if (entry != null) {
            objects.remove(entry);
            assertFalse(entry.isIndexed);
        }
    }

    @Test
    void anyHistory_isThatOfATree() {
        Long only = Long.getLong("crdt4j.seed");
        for (long seed = only == null ? 0 : only; seed < (only == null ? HISTORIES : only + 1); seed++) {
            objects = new ObjectStore(SETTINGS, () -> CONTEXT, new ChangeIndex());
            tree.clear();
            run(new Random(seed), "seed " + seed);
        }
    }

    /* it grows and shrinks to nothing, twice */
    private void run(Random random, String seed) {
        for (int step = 0; step < STEPS; step++) {
            String name = name(random.nextInt(NAMES));
            if (step % 3_000 < 1_500 && random.nextInt(10) > 0) {
                put(name);
            } else if (!tree.isEmpty()) {
                remove(tree.ceilingKey(name) == null ? tree.firstKey() : tree.ceilingKey(name));
            }
            String other = name(random.nextInt(NAMES));
            assertSame(tree.get(name), objects.get(name), seed);
            assertSame(tree.get(other), objects.get(other), seed);
            assertEquals(tree.size(), objects.size(), seed);
            if (step % 50 == 0) {
                assertEquals(List.copyOf(tree.values()), List.copyOf(objects.all()), seed);
                checkRange(name.compareTo(other) < 0 ? name : other, name.compareTo(other) < 0 ? other : name, seed);
            }
        }
    }

    private void checkRange(String low, String high, String seed) {
        assertEquals(List.copyOf(tree.subMap(low, high).values()), List.copyOf(objects.between(low, high)), seed);
        assertEquals(tree.subMap(low, high).size(), objects.between(low, high).size(), seed);
    }

    @Test
    void iteration_continuesAfterItsLastName_whileObjectsComeAndGo() {
        for (int number = 0; number < NAMES; number++) {
            put(name(number));
        }
        List<String> expected = List.copyOf(tree.keySet());
        List<String> visited = new ArrayList<>();
        for (Iterator<ObjectEntry<?, ?, ?>> all = objects.all().iterator(); all.hasNext(); ) {
            String name = all.next().name();
            visited.add(name);
            if (visited.size() % 3 > 0) {
                remove(name);
            }
            put("A" + name);
        }
        assertEquals(expected, visited);
    }

    @Test
    void reader_findsEveryObjectThatStays_whileTheTableIsRebuilt() {
        int staying = 4 * NameTable.MAX_PROBES;
        for (int number = 0; number < staying; number++) {
            put(name(number));
        }
        List<ObjectEntry<?, ?, ?>> kept = List.copyOf(tree.values());
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int number = staying; number < Scale.of(20_000); number++) {
                put(name(number));
                remove(name(Math.max(staying, number - 100)));
            }
        });
        do {
            kept.forEach(entry -> assertSame(entry, objects.get(entry.name())));
        } while (!writer.isDone());
        writer.join();
    }
}
