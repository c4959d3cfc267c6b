// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.crdt4j.causality.DotStore.Owner;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Versions of a large table share their rows. Each must still behave like a copy. */
class DotMapVersionsTest {

    private static final ReplicaId A = ReplicaId.of(1);

    /** A key whose hash code is shared with others. */
    private record Key(int number, int hashes) implements Comparable<Key> {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.number == number;
        }

        @Override
        public int hashCode() {
            return number % hashes;
        }

        @Override
        public int compareTo(Key other) {
            return Integer.compare(number, other.number);
        }
    }

    /** A table and what it has to contain. */
    private static final class Version {
        DotMap<Key, DotFun<Stamped<Integer>>> table = DotMap.empty();
        final Map<Key, DotFun<Stamped<Integer>>> expected = new HashMap<>();
        Owner owner = new Owner();

        Version fork() {
            Version fork = new Version();
            fork.table = table;
            fork.expected.putAll(expected);
            owner = new Owner();
            return fork;
        }

        void put(Key key, DotFun<Stamped<Integer>> store) {
            table = table.put(key, store, owner);
            expected.compute(key, (same, old) -> store.isEmpty() ? null : store);
        }

        Map<Key, Integer> values() {
            Map<Key, Integer> values = new HashMap<>();
            expected.forEach((key, writes) -> values.compute(key, (same, none) -> TimedWrites.value(writes)));
            return values;
        }
    }

    private long events;

    private DotFun<Stamped<Integer>> write(Integer value) {
        events++;
        return DotFun.of(new Dot(A, events), new Stamped<>(new HybridTimestamp(events), value));
    }

    private Version filled(int size, int hashes) {
        Version version = new Version();
        for (int number = 0; number < size; number++) {
            version.put(new Key(number, hashes), write(number));
        }
        return version;
    }

    static LongStream seeds() {
        return LongStream.range(0, Scale.of(1, 12));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void versionsThatAreWrittenInTurns_behaveLikeCopies(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int size = random.nextInt(70, 600);
        int hashes = seed % 3 == 0 ? 12 : Integer.MAX_VALUE;
        List<Version> versions = new ArrayList<>(List.of(filled(size, hashes)));
        for (int round = 0; round < 120; round++) {
            Version base = versions.get(random.nextInt(versions.size()));
            Version version = base.fork();
            int removals = random.nextInt(10);
            for (int writes = random.nextInt(random.nextInt(8) == 0 ? 200 : 6); writes >= 0; writes--) {
                Integer value = random.nextInt(5) == 0 ? null : random.nextInt(100);
                (random.nextInt(8) == 0 ? base : version)
                        .put(
                                new Key(random.nextInt(2 * size), hashes),
                                random.nextInt(10) < removals ? DotFun.empty() : write(value));
            }
            Version other = versions.get(random.nextInt(versions.size()));
            checkContent(version, size, hashes);
            checkContent(other, size, hashes);
            checkDifference(other, version);
            versions.add(version);
            if (versions.size() > 3) {
                versions.remove(0);
            }
        }
    }

    private static void checkContent(Version version, int size, int hashes) {
        DotMap<Key, DotFun<Stamped<Integer>>> table = version.fork().table;
        assertEquals(version.expected.size(), table.size());
        for (int number = 0; number < 2 * size; number++) {
            assertEquals(version.expected.get(new Key(number, hashes)), table.get(new Key(number, hashes)));
        }
        Map<Key, Integer> values = version.values();
        assertEquals(values.size(), TimedWrites.present(table));
        assertEquals(values, new HashMap<>(table.asMap((key, writes) -> TimedWrites.value(writes), values::size)));
        assertEquals(
                values.values().stream().mapToInt(value -> value).sum(),
                table.sum(Key.class, (key, writes) -> Objects.requireNonNullElse(TimedWrites.value(writes), 0)));
        JoinScope scope = new JoinScope(DotCover.NONE, CausalContext.of(table), null);
        assertEquals(table, DotMap.<Key, DotFun<Stamped<Integer>>>empty().join(table, scope));
    }

    private static void checkDifference(Version before, Version after) {
        Map<Key, DotFun<Stamped<Integer>>> patched = new HashMap<>(before.expected);
        Set<Key> reported = new HashSet<>();
        before.table.forEachDifference(after.table, (key, old, now) -> {
            assertTrue(reported.add(key), "a key is reported once");
            assertEquals(before.expected.get(key), old);
            patched.compute(key, (same, replaced) -> now);
        });
        assertEquals(after.expected, patched);
    }

    @Test
    void difference_afterOneWrite_hasOneKey() {
        Version before = filled(10_000, Integer.MAX_VALUE);
        Version after = before.fork();
        after.put(new Key(7, Integer.MAX_VALUE), write(1));

        List<Key> keys = new ArrayList<>();
        before.table.forEachDifference(after.table, (key, old, now) -> keys.add(key));

        assertEquals(List.of(new Key(7, Integer.MAX_VALUE)), keys);
    }

    @Test
    void sum_ofOneVersion_servesItsSiblings() {
        Version original = filled(10_000, Integer.MAX_VALUE);
        int[] visits = {0};
        for (int round = 0; round < 3; round++) {
            Version copy = original.fork();
            copy.put(new Key(-1 - round, Integer.MAX_VALUE), write(1));
            assertEquals(10_001, copy.fork().table.sum(Key.class, (key, writes) -> ++visits[0] > 0 ? 1 : 0));
        }
        assertEquals(10_001 + 2 + 2, visits[0]);
    }

    @Test
    void removal_fromASharedTable_tellsItsTimeOnce() {
        Version version = filled(1_000, Integer.MAX_VALUE).fork();
        version.put(new Key(41, Integer.MAX_VALUE), DotFun.empty());

        assertEquals(42, TimedWrites.takeGone(version.table));
        assertEquals(0, TimedWrites.takeGone(version.table));
    }

    @Test
    void iterator_survivesOverwrites_andFailsAfterAnAdd() {
        Version version = filled(1_000, Integer.MAX_VALUE).fork();
        version.put(new Key(-1, Integer.MAX_VALUE), write(1));
        Iterator<Key> keys = version.table.keys().iterator();
        for (int number = 0; number < 500; number++) {
            version.put(keys.next(), write(2));
        }
        version.put(new Key(-2, Integer.MAX_VALUE), write(1));

        assertThrows(ConcurrentModificationException.class, keys::next);
    }

    @Test
    void asMap_leavesOutKeysWithoutAValue_andPrintsAndSerialisesAsAHashMap() throws Exception {
        DotMap<String, DotFun<Stamped<Integer>>> table =
                DotMap.of(List.of("c", "b", "a"), List.of(write(3), write(null), write(1)), false);
        Map<String, Integer> map = table.asMap((key, writes) -> TimedWrites.value(writes), () -> 2);

        assertEquals("{a=1, c=3} [a, c]", map + " " + map.keySet());
        assertNull(map.get("b"));
        assertFalse(map.keySet().contains("b"));
        assertTrue(map.entrySet().contains(Map.entry("c", 3)));
        assertThrows(UnsupportedOperationException.class, map::clear);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(List.of(map, map.keySet()));
        }
        assertEquals(
                List.of(Map.of("a", 1, "c", 3), Set.of("a", "c")),
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject());
    }
}
