// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OperationObject;
import org.crdt4j.op.SourceId;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.set.LastWriterWinsSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A time that the application passes to a write means the same by each way in. */
final class GivenTimesTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant LAST_ALLOWED =
            NOW.plus(HybridClock.DEFAULT_MAX_SKEW).plusNanos(999_999);
    private static final SourceId EVENT = new SourceId("orders", 0, 0);

    private static final List<BiConsumer<ReplicaObjects, Instant>> WRITES = List.of(
            (in, time) -> in.mapOf("a", LastWriterWinsRegister.type()).update("key", it -> it.assign(1, time)),
            (in, time) -> in.mapOf("b", ObservedRemoveMap.of(LastWriterWinsMap.type()))
                    .update("key", outer -> outer.update("inner", it -> it.put("tea", 1, time))),
            (in, time) -> in.object("c", LastWriterWinsMap.type()).update(it -> it.remove("tea", time)),
            (in, time) -> in.object("d", LastWriterWinsSet.type()).update(it -> it.add("tea", time)),
            (in, time) -> in.object("e", LastWriterWinsSet.type()).update(it -> it.remove("tea", time)),
            (in, time) -> in.object("f", CausalLog.type()).update(it -> it.append("post", time)),
            (in, time) -> in.object("g", CausalLog.type()).update(it -> it.append("post", time, List.of())),
            (in, time) -> in.object("h", Reservations.type()).update(it -> it.restock(1, time)),
            (in, time) -> in.object("i", Reservations.type()).update(it -> it.reserve(1, time)),
            (in, time) -> in.operations("j", OpLastWriterWinsRegister.type()).update(it -> it.assign(1, time)),
            (in, time) -> in.operations("k", OpLastWriterWinsMap.type()).update(it -> it.remove("tea", time)),
            (in, time) ->
                    in.operations("l", OpLastWriterWinsMap.type()).accept(EVENT, NOW, it -> it.put("tea", 1, time)),
            (in, time) -> in.object("m", OperationObject.of(OpCausalLog.type()))
                    .update(live -> live.update(it -> it.append("post", time))),
            (in, time) -> in.object("n", OperationObject.of(OpPnCounter.type()))
                    .update(live -> live.accept(EVENT, time, it -> it.increment(1))));

    private final Replica eu = open("eu", NOW);
    private final Replica us = open("us", NOW);

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    private static Replica open(String name, Instant now) {
        return Replica.builder(name).time(InstantSource.fixed(now)).open();
    }

    private static Instant atMicros(int micros) {
        return NOW.plusNanos(1_000L * micros);
    }

    @Test
    void futureTime_isRefusedByEachMutator_andChangesNothing() {
        for (BiConsumer<ReplicaObjects, Instant> write : WRITES) {
            var before = eu.version();
            var refusal =
                    assertThrows(IllegalArgumentException.class, () -> write.accept(eu, LAST_ALLOWED.plusNanos(1)));
            assertTrue(refusal.getMessage().contains("more than maxSkew ahead"), refusal::getMessage);
            assertEquals(before, eu.version());

            write.accept(eu, LAST_ALLOWED);
            assertFalse(before.covers(eu.version()));
        }
    }

    @Test
    void writesWithoutATime_goOnAfterAFastPeer() {
        try (Replica fast = open("fast", NOW.plus(Duration.ofDays(365)))) {
            for (Replica writer : List.of(fast, eu)) {
                writer.object("stock", Reservations.type()).update(it -> it.restock(1));
                writer.object("chat", CausalLog.type()).update(it -> it.append("post"));
                writer.operations("mode", OpLastWriterWinsRegister.type()).update(it -> it.assign(writer == eu));
                Talk.among(fast, eu);
            }
        }
        assertEquals(BigInteger.TWO, eu.reservations("stock").available());
        assertEquals(2, eu.causalLog("chat").size());
        assertEquals(
                Optional.of(true),
                eu.operations("mode", OpLastWriterWinsRegister.type()).value());
    }

    @MergeAs(Kind.DOCUMENT)
    record Cell(String text, String colour) {}

    record Board(@MergeByKey Map<String, Cell> cells) {}

    /* The last edit writes the text again with the time of the fast peer, since two edits have outlasted the removal of the cell. */
    @Test
    void nestedRecord_isEditedAfterAFastPeer() {
        Board last = new Board(Map.of("a", new Cell("new", "green")));
        try (Replica fast = open("fast", NOW.plus(Duration.ofDays(365)))) {
            write(eu, new Board(Map.of("a", new Cell("old", "blue"))));
            Talk.among(fast, eu, us);
            write(eu, new Board(Map.of()));
            write(fast, new Board(Map.of("a", new Cell("new", "blue"))));
            write(us, new Board(Map.of("a", new Cell("old", "red"))));
            Talk.among(fast, eu, us);
        }
        write(eu, last);
        assertEquals(Optional.of(last), eu.mapOf("boards", Document.type()).read("key", it -> it.read(Board.class)));
    }

    private static void write(Replica writer, Board board) {
        writer.mapOf("boards", Document.type()).update("key", it -> it.write(board));
    }

    @Test
    void laterMicrosecond_winsInAnyOrder_andAtAnyReplica() {
        for (Replica second : List.of(eu, us)) {
            for (int micros : List.of(0, 998)) {
                for (List<Integer> order : List.of(List.of(micros, micros + 1), List.of(micros + 1, micros))) {
                    String name = (second == eu) + " " + order;
                    write(eu, name, order.get(0));
                    write(second, name, order.get(1));
                    Talk.among(eu, us);
                    for (Replica reader : List.of(eu, us)) {
                        assertEquals(
                                Optional.of(micros + 1),
                                reader.register("register " + name).value());
                        assertEquals(
                                Map.of("tea", micros + 1),
                                reader.map("map " + name).snapshot());
                        assertEquals(
                                Set.of("odd"),
                                reader.lastWriterWinsSet("set " + name).snapshot());
                    }
                }
            }
        }
    }

    /* An odd microsecond is the later one of its pair. */
    private static void write(Replica writer, String name, int micros) {
        Instant time = atMicros(micros);
        boolean isOdd = micros % 2 == 1;
        writer.register("register " + name).assign(micros, time);
        writer.map("map " + name).put("tea", micros, time);
        if (isOdd) {
            writer.map("map " + name).remove("milk", time);
        } else {
            writer.map("map " + name).put("milk", micros, time);
        }
        writer.object("set " + name, LastWriterWinsSet.type()).update(set -> {
            set.add(isOdd ? "odd" : "even", time);
            set.remove(isOdd ? "even" : "odd", time);
        });
    }

    @Test
    void writeWithoutATime_replacesOneWithTheLastMicrosecond() {
        eu.map("orders").put("o-1", "paid", atMicros(999));
        eu.map("orders").remove("o-1");
        eu.map("orders").put("o-1", "paid", atMicros(999));
        assertEquals(Map.of(), eu.map("orders").snapshot());
    }

    /* The writer ends before it has told that the map takes given times. So only the time of a removal shows that older events may follow. */
    @Test
    void patience_keepsRemovalsWithAGivenTime_andForgetsTheOthers() {
        CompactingCluster cluster = new CompactingCluster();
        try (Replica shop = cluster.open(cluster.builder("shop").compactionPatience(Duration.ofDays(7)));
                Replica writer = cluster.builder("writer").open()) {
            Instant start = cluster.now();
            for (int micros = 0; micros < 1_000; micros++) {
                writer.map("orders").remove(micros, start.plusNanos(1_000L * micros));
                writer.map("orders").remove("without a time " + micros);
            }
            writer.deltasSince(shop.version()).forEach(shop::receive);
            shop.retire(writer.id());
            cluster.days(30, shop);

            assertEquals(1_000, CompactingCluster.dots(shop, "orders"));
            shop.map("orders").put(900, "created", start.plusNanos(100_000));
            assertEquals(Map.of(), shop.map("orders").snapshot());
        }
    }
}
