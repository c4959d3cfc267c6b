// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A replica refuses its own write of one more key with a hash code that 1,024 keys have, and accepts such keys from others. */
@Tag("slow")
class EqualHashCodesTest {

    private static final int LIMIT = 1_024;

    private record Write(String name, BiConsumer<ReplicaObjects, Object> write) {
        @Override
        public String toString() {
            return name;
        }
    }

    record Grid(String title, Set<List<Integer>> cells) {}

    private static List<Integer> key(int index) {
        return List.of(index, -31 * index);
    }

    private static List<List<Integer>> keys(int from, int to) {
        return IntStream.range(from, to).mapToObj(EqualHashCodesTest::key).toList();
    }

    /* Each kind takes about half a million comparisons of keys, so only a full build tries all. */
    static Stream<Write> writes() {
        Set<String> few = Set.of("set", "map", "document");
        return allWrites().filter(kind -> Scale.isFull() || few.contains(kind.name));
    }

    private static Stream<Write> allWrites() {
        return Stream.of(
                new Write("set", (to, key) -> to.set("x").add(key)),
                new Write("removeWinsSet", (to, key) -> to.removeWinsSet("x").add(key)),
                new Write(
                        "lastWriterWinsSet",
                        (to, key) -> to.lastWriterWinsSet("x").add(key)),
                new Write("growOnlySet", (to, key) -> to.growOnlySet("x").add(key)),
                new Write("twoPhaseSet", (to, key) -> to.twoPhaseSet("x").add(key)),
                new Write("map", (to, key) -> to.map("x").put(key, 1)),
                new Write("expiringMap", (to, key) -> to.expiringMap("x").put(key, 1, Duration.ofDays(1))),
                new Write("counterMap", (to, key) -> to.counterMap("x").increment(key, 1)),
                new Write("keys of a multiMap", (to, key) -> to.multiMap("x").put(key, 1)),
                new Write("values of a multiMap", (to, key) -> to.multiMap("x").put(1, key)),
                new Write(
                        "mapOf",
                        (to, key) -> to.mapOf("x", AddWinsSet.<Object>type()).update(key, set -> set.add(1))),
                new Write(
                        "mapOf of counters",
                        (to, key) ->
                                to.mapOf("x", ResettableCounter.type()).update(key, counter -> counter.increment(1))),
                new Write(
                        "nested",
                        (to, key) -> to.mapOf("x", AddWinsSet.<Object>type()).update(1, set -> set.add(key))),
                new Write(
                        "document",
                        (to, key) ->
                                to.document("x").update(it -> it.at("cells").add(key))),
                new Write(
                        "OpAddWinsSet",
                        (to, key) ->
                                to.operations("x", OpAddWinsSet.<Object>type()).update(it -> it.add(key))),
                new Write(
                        "OpRemoveWinsSet",
                        (to, key) -> to.operations("x", OpRemoveWinsSet.<Object>type())
                                .update(it -> it.add(key))),
                new Write(
                        "OpGrowOnlySet",
                        (to, key) ->
                                to.operations("x", OpGrowOnlySet.<Object>type()).update(it -> it.add(key))),
                new Write(
                        "OpTwoPhaseSet",
                        (to, key) ->
                                to.operations("x", OpTwoPhaseSet.<Object>type()).update(it -> it.add(key))),
                new Write(
                        "OpCounterMap",
                        (to, key) ->
                                to.operations("x", OpCounterMap.<Object>type()).update(it -> it.increment(key))),
                new Write(
                        "OpLastWriterWinsMap",
                        (to, key) -> to.operations("x", OpLastWriterWinsMap.<Object, Object>type())
                                .update(it -> it.put(key, 1))));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void keyBeyondTheLimit_isRefused_andOthersAreWritten(Write kind) {
        Replica replica = Replica.builder("grid").open();
        keys(0, LIMIT).forEach(key -> kind.write.accept(replica, key));
        VersionVector before = replica.version();

        assertThrows(LimitExceededException.class, () -> kind.write.accept(replica, key(LIMIT)));
        assertThrows(LimitExceededException.class, () -> replica.update(tx -> kind.write.accept(tx, key(LIMIT))));
        assertEquals(before, replica.version());

        kind.write.accept(replica, key(0));
        kind.write.accept(replica, List.of(1, 2));
        assertFalse(before.covers(replica.version()));
    }

    static Stream<Arguments> removals() {
        Map<String, BiConsumer<ReplicaObjects, Object>> removals = Map.of(
                "removeWinsSet", (from, key) -> from.removeWinsSet("x").remove(key),
                "lastWriterWinsSet", (from, key) -> from.lastWriterWinsSet("x").remove(key),
                "twoPhaseSet", (from, key) -> from.twoPhaseSet("x").remove(key),
                "map", (from, key) -> from.map("x").remove(key),
                "expiringMap", (from, key) -> from.expiringMap("x").remove(key),
                "counterMap", (from, key) -> from.counterMap("x").remove(key),
                "mapOf of counters",
                        (from, key) -> from.mapOf("x", ResettableCounter.type()).remove(key),
                "OpRemoveWinsSet",
                        (from, key) -> from.operations("x", OpRemoveWinsSet.<Object>type())
                                .update(it -> it.remove(key)),
                "OpLastWriterWinsMap",
                        (from, key) -> from.operations("x", OpLastWriterWinsMap.<Object, Object>type())
                                .update(it -> it.remove(key)));
        return writes().filter(kind -> removals.containsKey(kind.name))
                .map(kind -> Arguments.of(kind, removals.get(kind.name)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("removals")
    void tombstones_doNotCount(Write kind, BiConsumer<ReplicaObjects, Object> remove) {
        InMemoryStorage storage = new InMemoryStorage();
        Replica peer = Replica.builder("peer").open();
        try (Replica replica = Replica.builder("grid").storage(storage).open()) {
            keys(0, LIMIT).forEach(key -> kind.write.accept(replica, key));
            for (int index = 0; index < 10; index++) {
                Object next = key(LIMIT + index);
                remove.accept(replica, key(index));
                replica.update(tx -> kind.write.accept(tx, next));
            }
            assertThrows(LimitExceededException.class, () -> kind.write.accept(replica, key(2 * LIMIT)));
            remove.accept(replica, key(10));
            Talk.among(replica, peer);
            replica.checkpoint();
        }
        try (Replica again = Replica.builder("grid").storage(storage).open()) {
            for (Replica replica : List.of(again, peer)) {
                kind.write.accept(replica, key(2 * LIMIT));
                assertThrows(LimitExceededException.class, () -> kind.write.accept(replica, key(3 * LIMIT)));
            }
        }
    }

    @Test
    void removedKeyThatReturns_needsRoom() {
        ReplicatedMap<Object, Object> map = Replica.builder("grid").open().map("x");
        map.remove(key(LIMIT));
        keys(1, LIMIT).forEach(key -> map.put(key, 1));
        String message = assertThrows(LimitExceededException.class, () -> map.putAll(Map.of(key(0), 1, key(LIMIT), 1)))
                .getMessage();
        assertTrue(message.contains("a string or a Comparable record"), message);
        assertEquals(LIMIT - 1, map.size());
    }

    @Test
    @Tag("long")
    void severalKeys_areRefusedTogether() {
        Replica replica = Replica.builder("grid").open();
        List<SetHandle<Object>> sets = List.of(
                replica.set("a"),
                replica.removeWinsSet("b"),
                replica.lastWriterWinsSet("c"),
                replica.growOnlySet("d"),
                replica.twoPhaseSet("e"));
        for (SetHandle<Object> set : sets) {
            set.addAll(Collections.nCopies(2 * LIMIT, key(0)));
            assertThrows(LimitExceededException.class, () -> set.addAll(keys(1, LIMIT + 1)));
            assertEquals(1, set.size());
        }
        Map<Object, Object> entries = new HashMap<>();
        keys(0, LIMIT + 1).forEach(key -> entries.put(key, 1));
        assertThrows(LimitExceededException.class, () -> replica.map("f").putAll(entries));
        assertEquals(0, replica.map("f").size());
    }

    @Test
    void record_isRefusedAsAWhole() {
        ReplicatedDocument grid = Replica.builder("grid").open().document("x");
        Grid large = new Grid("large", new HashSet<>(keys(0, LIMIT + 1)));
        assertThrows(LimitExceededException.class, () -> grid.write(large));
        assertFalse(grid.exists());
        Grid small = new Grid("small", Set.of(key(0)));
        grid.write(small);
        assertThrows(LimitExceededException.class, () -> grid.write(large));
        assertEquals(small, grid.read(Grid.class));
    }

    @Test
    void removedKey_makesRoom_alsoAfterASnapshot() {
        ReplicatedSet<Object> set = Replica.builder("grid").open().set("x");
        set.addAll(keys(0, LIMIT));
        Set<Object> before = set.snapshot();
        set.remove(key(0));
        set.add(key(LIMIT));
        assertEquals(before.size(), set.size());
    }

    @Test
    void comparableKeys_haveNoLimit() {
        ReplicatedSet<Long> set = Replica.builder("grid").open().set("x");
        for (long index = 0; index < 2 * LIMIT; index++) {
            set.add(index << Integer.SIZE | index);
        }
        assertEquals(2 * LIMIT, set.size());
    }

    @Test
    void receivedAndStoredKeys_areAccepted() {
        InMemoryStorage storage = new InMemoryStorage();
        Replica one = Replica.builder("one").storage(storage).open();
        Replica other = Replica.builder("other").open();
        one.set("x").addAll(keys(0, 600));
        other.set("x").addAll(keys(600, 1_200));
        Talk.among(one, other);
        one.checkpoint();
        one.close();

        try (Replica again = Replica.builder("one").storage(storage).open()) {
            Replica newcomer = Replica.builder("newcomer").open();
            Talk.among(again, newcomer);
            assertEquals(1_200, newcomer.set("x").size());
            again.set("x").add(key(1_199));
            again.set("x").remove(key(0));
            assertTrue(again.set("x").contains(key(1_199)));
            assertThrows(LimitExceededException.class, () -> again.set("x").add(key(0)));
        }
    }
}
