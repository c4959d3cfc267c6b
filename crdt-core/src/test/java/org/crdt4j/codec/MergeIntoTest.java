// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.StandaloneMerge;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@link Codec#mergeInto}, which skips known entries, with loading the bytes and merging the loaded object. */
@org.junit.jupiter.api.Tag("slow")
final class MergeIntoTest {

    /** Equal badges can differ in their note. */
    record Badge(int id, int note) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Badge badge && badge.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    record Kind<T extends Crdt<?, ?> & Mergeable<T>>(CrdtType<T, ?, ?> type, BiConsumer<T, Random> change) {
        @Override
        public String toString() {
            return type.name();
        }
    }

    private static final Codec CODEC =
            Codec.builder().register(Badge.class, 100).build();

    static Stream<Kind<?>> kinds() {
        return Stream.of(
                new Kind<AddWinsSet<Object>>(AddWinsSet.type(), MergeIntoTest::changeSet),
                new Kind<LastWriterWinsMap<Object, Object>>(LastWriterWinsMap.type(), MergeIntoTest::changeMap),
                new Kind<>(
                        ObservedRemoveMap.of(AddWinsSet.type()),
                        (map, random) -> map.update(random.nextInt(2), set -> changeSet(set, random))),
                new Kind<>(
                        ObservedRemoveMap.of(LastWriterWinsMap.type()),
                        (map, random) -> map.update(random.nextInt(2), inner -> changeMap(inner, random))));
    }

    private static Object value(Random random) {
        int id = random.nextInt(90);
        return switch (id % 8) {
            case 0, 1, 2 -> new Badge(id, random.nextInt(100));
            case 3 -> Long.valueOf(id);
            case 4 -> id < 10 ? "long".repeat(40) : "größe-" + id;
            default -> "key-" + id;
        };
    }

    private static void changeSet(AddWinsSet<Object> set, Random random) {
        if (random.nextInt(5) == 0) {
            set.remove(value(random));
        } else {
            set.add(value(random));
        }
    }

    private static void changeMap(LastWriterWinsMap<Object, Object> map, Random random) {
        switch (random.nextInt(6)) {
            case 0 -> map.remove(value(random));
            case 1 -> map.put(value(random), value(random), Instant.ofEpochMilli(1 + random.nextInt(2_000)));
            default -> map.put(value(random), value(random));
        }
    }

    private static ReplicaContext writer(int id) {
        return ReplicaContext.of(ReplicaId.of(id), new HybridClock(() -> Instant.ofEpochSecond(1)));
    }

    private static <T extends Crdt<?, ?> & Mergeable<T>> byte[] change(
            Kind<T> kind, T object, int count, Random random) {
        return CODEC.encodeAs(kind.type(), object.inOneDelta(() -> {
            for (int made = 0; made < count; made++) {
                kind.change().accept(object, random);
            }
        }));
    }

    /* The strings show the order of the entries and the notes of the badges. */
    private static <T extends Crdt<?, ?> & Mergeable<T>> List<String> outcome(
            T target, boolean isObserved, Consumer<T> merge) {
        List<String> outcome = new ArrayList<>();
        byte[] before = CODEC.save(target);
        if (isObserved) {
            target.observe(change -> outcome.add(change.toString()));
        }
        try {
            merge.accept(target);
        } catch (CrdtException refusal) {
            assertArrayEquals(before, CODEC.save(target));
            assertEquals(List.of(), outcome);
            return List.of(refusal.toString());
        }
        target.checkInvariants();
        outcome.add(target.value().toString());
        outcome.add(Arrays.toString(CODEC.save(target)));
        return outcome;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    <T extends Crdt<?, ?> & Mergeable<T>> void randomHistory_givesTheSameValuesOrderReportsAndBytes(Kind<T> kind) {
        for (long seed : Scale.seeds(2, 15)) {
            Random random = new Random(seed);
            List<T> copies = IntStream.range(0, 3)
                    .mapToObj(id -> kind.type().create(writer(id)))
                    .toList();
            List<byte[]> sent = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                T sender = copies.get(random.nextInt(3));
                int id = random.nextInt(3);
                T receiver = copies.get(id);
                sent.add(change(kind, sender, random.nextInt(random.nextBoolean() ? 80 : 6), random));
                sent.add(CODEC.saveSince(sender, copies.get(random.nextInt(3)).version()));
                sent.add((random.nextBoolean() ? CODEC : CODEC.compressed()).save(sender));
                int chosen = random.nextBoolean() ? sent.size() - 1 : random.nextInt(sent.size());
                byte[] bytes = sent.get(chosen);
                boolean isObserved = random.nextBoolean();
                Supplier<T> twin = random.nextBoolean() ? receiver::fork : () -> receiver.fork(ReplicaId.of(id));
                String place = "seed " + seed + ", step " + step;
                /* Loading turns the delta of a change into a state, whose removals are applied in another order. */
                Consumer<T> reference = chosen % 3 == 0
                        ? target -> StandaloneMerge.joinStored(target, CODEC.decode(kind.type(), bytes))
                        : target -> target.merge(CODEC.load(kind.type(), bytes));

                assertEquals(
                        outcome(twin.get(), isObserved, reference),
                        outcome(twin.get(), isObserved, target -> CODEC.mergeInto(target, bytes)),
                        place);

                T expected = twin.get();
                assertEquals(
                        StandaloneMerge.joinStored(expected, CODEC.decode(kind.type(), bytes)),
                        CODEC.mergeInto(receiver, bytes),
                        place);
                assertEquals(expected, receiver, place);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    <T extends Crdt<?, ?> & Mergeable<T>> void damagedBytes_areTreatedAsByLoading_unlessOnlyAKnownKeyIsDamaged(
            Kind<T> kind) {
        for (long seed : Scale.seeds(1, 10)) {
            Random random = new Random(seed);
            T mine = kind.type().create(writer(1));
            change(kind, mine, 150, random);
            T theirs = mine.fork(ReplicaId.of(2));
            change(kind, mine, 10, random);
            change(kind, theirs, 20, random);
            byte[] whole =
                    CODEC.encodeAs(kind.type(), theirs.state()); // without a checksum, the damage reaches the decoder
            List<String> undamaged = outcome(mine.fork(), true, target -> CODEC.mergeInto(target, whole));
            for (int trial = 0; trial < 100; trial++) {
                byte[] bytes =
                        Arrays.copyOf(whole, trial % 10 == 0 ? 1 + random.nextInt(whole.length + 9) : whole.length);
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));

                List<String> expected = outcome(
                        mine.fork(), true, target -> StandaloneMerge.joinStored(target, decodeAsLoadDoes(kind, bytes)));
                List<String> actual = outcome(mine.fork(), true, target -> CODEC.mergeInto(target, bytes));

                String place = "seed " + seed + ", trial " + trial;
                if (expected.get(0).contains("a key is repeated")) {
                    assertTrue(
                            actual.equals(undamaged) || actual.get(0).startsWith(CorruptDataException.class.getName()),
                            place);
                } else {
                    assertEquals(expected, actual, place);
                }
            }
        }
    }

    private static Delta<?> decodeAsLoadDoes(Kind<?> kind, byte[] bytes) {
        return CODEC.stateOf(kind.type(), Row.parse(bytes, CODEC.rowClasses()));
    }

    private static LastWriterWinsMap<String, String> mapOf(int size) {
        LastWriterWinsMap<String, String> map = new LastWriterWinsMap<>(writer(1));
        IntStream.range(0, size).forEach(index -> map.put("key-" + index, "x".repeat(40)));
        return map;
    }

    @Test
    void newKeyThatIsDamagedIntoAKnownOne_isRefused() {
        LastWriterWinsMap<String, String> mine = mapOf(50);
        LastWriterWinsMap<String, String> theirs = mine.fork(ReplicaId.of(2));
        theirs.put("key-x", "other");
        byte[] bytes = CODEC.save(theirs);
        bytes[bytes.length - 1] = '7';

        assertThrows(CorruptDataException.class, () -> CODEC.mergeInto(mine, bytes));
        assertEquals(mapOf(50), mine);
    }

    @Test
    void identityThatWasUsedTwice_isRefused() {
        LastWriterWinsMap<String, String> mine = mapOf(50);
        LastWriterWinsMap<String, String> theirs = mapOf(50);
        mine.put("here", "a");
        theirs.put("there", "b");

        assertThrows(DuplicateReplicaException.class, () -> CODEC.mergeInto(mine, CODEC.save(theirs)));
    }

    @Test
    void historyOfManyWritesForEachKey_isMergedAsByLoading() {
        LastWriterWinsMap<String, String> first = mapOf(40);
        IntStream.range(0, 12_000).forEach(write -> first.put("key-" + write % 20, "again"));
        LastWriterWinsMap<String, String> mine = first.fork(ReplicaId.of(2));
        mine.put("shared", "value");
        LastWriterWinsMap<String, String> theirs = mine.fork(ReplicaId.of(3));
        theirs.remove("key-3");
        theirs.remove("key-30");

        assertTrue(CODEC.mergeInto(mine, CODEC.save(theirs)));
        assertEquals(theirs, mine);
    }

    @Test
    void knownValue_isHeldToTheLimits() {
        LastWriterWinsMap<String, String> map = mapOf(50).fork();
        byte[] bytes = CODEC.save(map);

        assertFalse(CODEC.with(Limits.defaults().withMaxValueBytes(41)).mergeInto(map, bytes));
        assertThrows(
                LimitExceededException.class,
                () -> CODEC.with(Limits.defaults().withMaxValueBytes(40)).mergeInto(map, bytes));
    }

    @Test
    void knownEntries_areNotBuilt() {
        int size = 2_000;
        LastWriterWinsMap<String, String> map = mapOf(size).fork(ReplicaId.of(2));
        AddWinsSet<String> set = new AddWinsSet<>();
        set.addAll(map.value().keySet());
        byte[] ofMap = CODEC.save(map);
        byte[] ofSet = CODEC.save(set);

        Allocation.assertAtMost(110L * size, () -> CODEC.mergeInto(map, ofMap), "map");
        Allocation.assertAtMost(12L * size, () -> CODEC.mergeInto(set, ofSet), "set");
    }
}
