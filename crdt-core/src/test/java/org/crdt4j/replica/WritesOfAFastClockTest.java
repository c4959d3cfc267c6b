// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.register.LastWriterWinsRegister;
import org.junit.jupiter.api.Test;

/** Peers accept what a replica writes while its clock is ahead, and no write is made again when that clock is set right. */
class WritesOfAFastClockTest {

    private static final long DAY = Duration.ofDays(1).toMillis();

    private final Storage storage = new InMemoryStorage();
    private long now = 1_800_000_000_000L;
    private long ahead = DAY;
    private final Replica fast = fast();
    private final Replica right = replica("right", 2).open();

    private ReplicaBuilder replica(String name, long id) {
        return Replica.builder(name).id(ReplicaId.of(id)).time(() -> Instant.ofEpochMilli(now));
    }

    private Replica fast() {
        return Replica.builder("fast")
                .id(ReplicaId.of(1))
                .storage(storage)
                .time(() -> Instant.ofEpochMilli(now + ahead))
                .open();
    }

    private void setRight() {
        ahead = 0;
        now += 60_000;
    }

    private void write(Replica at) {
        at.register("register").assign("x");
        at.map("map").put("a", 1);
        at.map("map").put("gone", 1);
        at.map("map").remove("gone");
        at.lastWriterWinsSet("set").add("a");
        at.expiringMap("present").put("ann", "here", Duration.ofDays(9));
        at.causalLog("log").append("one");
        at.causalLog("log").append("two");
        at.document("document").update(it -> it.at("address", "city").assign("Cork"));
        at.mapOf("registers", LastWriterWinsRegister.<String>type()).update("a", register -> register.assign("x"));
        at.reservations("stock").restock(3);
        at.counter("counter").increment();
    }

    private static void assertWritten(Replica at) {
        assertEquals(Optional.of("x"), at.register("register").value());
        assertEquals(Map.of("a", 1), at.map("map").snapshot());
        assertEquals(Set.of("a"), at.lastWriterWinsSet("set").snapshot());
        assertEquals(Map.of("ann", "here"), at.expiringMap("present").snapshot());
        assertEquals(List.of("one", "two"), at.causalLog("log").snapshot());
        assertEquals(1, at.document("document").snapshot().size());
        assertEquals(
                Map.of("a", Optional.of("x")),
                at.mapOf("registers", LastWriterWinsRegister.<String>type()).snapshot());
        assertEquals(1, at.counter("counter").value());
    }

    private static void assertSame(Replica one, Replica other) {
        assertEquals(one.version(), other.version());
        assertEquals(0, one.stats().divergences() + other.stats().divergences());
        Invariants.check(one);
        Invariants.check(other);
    }

    @Test
    void writesOfEachType_getThroughAtOnce() {
        write(fast);
        Talk.among(fast, right);
        assertWritten(right);
        setRight();
        Talk.among(fast, right);
        assertWritten(fast);
        assertWritten(right);
        assertSame(fast, right);
    }

    @Test
    void laterWritesOnTheSameKeys_winAtBothSides() {
        write(fast);
        setRight();
        fast.map("map").put("a", 2);
        Talk.exchange(fast, right);
        assertEquals(Map.of("a", 2), right.map("map").snapshot());
        now += 1_000;
        right.map("map").put("a", 3);
        right.register("register").assign("y");
        Talk.exchange(fast, right);
        assertEquals(Map.of("a", 3), fast.map("map").snapshot());
        assertEquals(Optional.of("y"), fast.register("register").value());
        assertSame(fast, right);
    }

    @Test
    void pushesAfterTheCorrection_areTakenAtOnce() {
        fast.register("register").assign("x");
        setRight();
        fast.register("other").assign("y");
        Talk.exchange(fast, right);
        byte[] push = Talk.push(fast, replica -> replica.register("register").assign("z"));
        assertTrue(right.receive(push).grew());
        assertEquals(Optional.of("z"), right.register("register").value());
    }

    @Test
    void restartBeforeTheClockIsRight_changesNothing() {
        write(fast);
        fast.close();
        setRight();
        try (Replica again = fast()) {
            again.map("map").put("b", 2);
            Talk.among(again, right);
            assertEquals(Map.of("a", 1, "b", 2), right.map("map").snapshot());
            assertSame(again, right);
        }
        try (Replica again = fast()) {
            again.map("map").put("c", 3);
            Talk.among(again, right);
            assertEquals(Map.of("a", 1, "b", 2, "c", 3), right.map("map").snapshot());
            assertSame(again, right);
        }
    }

    @Test
    void replicaThatWasAheadAsWell_agreesInTheEnd() {
        Replica other = Replica.builder("other")
                .id(ReplicaId.of(3))
                .time(() -> Instant.ofEpochMilli(now + ahead))
                .open();
        write(fast);
        Talk.among(fast, other);
        other.map("map").put("b", 2);
        Talk.among(fast, other);
        setRight();
        Talk.among(fast, other, right);
        Talk.among(fast, other, right);
        assertEquals(Map.of("a", 1, "b", 2), right.map("map").snapshot());
        assertEquals(List.of("one", "two"), right.causalLog("log").snapshot());
        assertEquals(Optional.of("x"), right.register("register").value());
        assertEquals(3, right.reservations("stock").available().intValueExact(), "nothing counts twice");
        assertSame(fast, right);
        assertSame(other, right);
    }

    @Test
    void writesOfReplicaThatNeverReturns_getThroughWithoutItsRetirement() {
        Replica other = Replica.builder("other")
                .id(ReplicaId.of(3))
                .time(() -> Instant.ofEpochMilli(now + ahead))
                .open();
        write(fast);
        Talk.among(fast, other);
        setRight();
        Talk.among(other, right);
        assertWritten(right);
        assertWritten(other);
        now += 1_000;
        right.map("map").put("a", 2);
        Talk.among(other, right);
        assertEquals(Map.of("a", 2), other.map("map").snapshot());
        assertSame(other, right);
        Talk.among(fast, other, right);
        Talk.among(fast, other, right);
        assertEquals(fast.map("map").snapshot(), right.map("map").snapshot());
        assertSame(fast, right);
    }

    @Test
    void clockThatIsSetRight_makesNoEvent() {
        ReplicatedMap<Integer, Integer> map = fast.map("map");
        for (int key = 0; key < 100; key++) {
            map.put(key, key);
        }
        setRight();
        Talk.among(fast, right);
        assertEquals(map.snapshot(), right.map("map").snapshot());
        assertSame(fast, right);
        assertEquals(100, fast.stats().localEvents());
    }

    private static ReplicatedOperations<
                    OpLastWriterWinsMap<String, Integer>, OpLastWriterWinsMap.Operation<String, Integer>, ?>
            prices(Replica at) {
        return at.operations("prices", OpLastWriterWinsMap.<String, Integer>type());
    }

    @Test
    void operations_getThroughAtOnce_andLaterOnesWin() {
        prices(fast).update(map -> map.put("a", 1));
        prices(fast).update(map -> map.put("b", 1));
        Talk.among(fast, right);
        assertEquals(Map.of("a", 1, "b", 1), prices(right).value());
        setRight();
        prices(fast).update(map -> map.put("a", 2));
        Talk.among(fast, right);
        prices(right).update(map -> map.put("b", 2));
        Talk.among(fast, right);
        assertEquals(Map.of("a", 2, "b", 2), prices(fast).value());
        assertEquals(Map.of("a", 2, "b", 2), prices(right).value());
        assertSame(fast, right);
        byte[] push = Talk.push(right, replica -> replica.map("map").put("a", 1));
        Replica third = replica("third", 3).open();
        assertTrue(third.receive(push).grew(), "the time of an operation does not set the clock of others ahead");
    }

    @Test
    void listeners_areToldOfNoChange() {
        fast.register("register").assign("x");
        fast.map("map").put("a", 1);
        List<Object> told = new ArrayList<>();
        fast.onChange("", told::add);
        setRight();
        fast.digest();
        assertEquals(List.of(), told);
    }

    @Test
    void clockThatIsSetBackALittle_isLeftAlone() {
        ahead = 30_000;
        fast.register("register").assign("x");
        ahead = 0;
        fast.register("register").assign("y");
        fast.digest();
        assertEquals(2, fast.stats().localEvents());
        Talk.exchange(fast, right);
        assertEquals(Optional.of("y"), right.register("register").value());
    }
}
