// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replicas that would read each other's fields wrongly notice it; versions of a class that differ legitimately do not. */
final class ClassConflictTest {
    private static final Codec RELEASED = codec(Flight.class);
    private static final Codec SWAPPED = codec(Swapped.class);
    private static final Flight FLIGHT = new Flight("DUB", "MAD");

    record Flight(String from, String to) {}

    record Swapped(String to, String from) {}

    record Leg(String from, String to) {}

    record Renamed(String origin, String to) {}

    record Longer(String from, String to, String gate) {}

    record Inserted(String from, String via, String to) {}

    record Shorter(String to) {}

    record Gate(String gate) {}

    record Person(String name, String city) {}

    record Return(String from, String to) {}

    static class Base {
        int price;
    }

    static class Stocked {
        int price;
    }

    static class Article {
        int price;
    }

    static final class Before {
        static final class Item extends Base {
            int stock;
        }
    }

    static final class After {
        static final class Item extends Stocked {
            int stock;
        }
    }

    static final class SameOrder {
        static final class Item extends Article {
            int stock;
        }
    }

    private record Pair(Codec one, Codec other) {
        @Override
        public String toString() {
            return one.describeClasses() + " and " + other.describeClasses();
        }
    }

    private static Codec codec(Class<?>... types) {
        Codec.Builder builder = Codec.builder();
        for (int index = 0; index < types.length; index++) {
            builder.register(types[index], 100 + index);
        }
        return builder.build();
    }

    private static Codec codec(Class<?> type, ClassHistory history) {
        return Codec.builder().register(type, 100, history).build();
    }

    private static ReplicaBuilder replica(int id, Codec codec) {
        return Replica.builder("replica " + id).id(ReplicaId.of(id)).codec(codec);
    }

    static List<Pair> conflicting() {
        List<Pair> pairs = new ArrayList<>(movedFields());
        pairs.add(new Pair(codec(Flight.class, Person.class), codec(Person.class, Flight.class)));
        pairs.add(new Pair(codec(Flight.class, Return.class), codec(Return.class, Flight.class)));
        pairs.add(new Pair(codec(Flight.class, Person.class), codec(Person.class)));
        return pairs;
    }

    static List<Pair> movedFields() {
        return List.of(
                new Pair(RELEASED, SWAPPED),
                new Pair(RELEASED, codec(Inserted.class)),
                new Pair(RELEASED, codec(Renamed.class)),
                new Pair(RELEASED, codec(Person.class)),
                new Pair(codec(Shorter.class), codec(Gate.class)),
                new Pair(codec(Shorter.class, ClassHistory.start("end").renamed("end", "to")), codec(Gate.class)),
                new Pair(RELEASED, codec(Shorter.class)),
                new Pair(RELEASED, codec(Swapped.class, ClassHistory.start("to", "from"))),
                new Pair(codec(Before.Item.class), codec(After.Item.class)));
    }

    static List<Pair> compatible() {
        ClassHistory start = ClassHistory.start("from", "to");
        ClassHistory plain = ClassHistory.start("Base.price", "Item.stock");
        return List.of(
                new Pair(RELEASED, RELEASED),
                new Pair(RELEASED, Codec.standard()),
                new Pair(RELEASED, codec(Flight.class, Person.class)),
                new Pair(RELEASED, codec(Leg.class)),
                new Pair(RELEASED, codec(Leg.class, Flight.class)),
                new Pair(RELEASED, codec(Longer.class)),
                new Pair(RELEASED, codec(Swapped.class, start)),
                new Pair(RELEASED, codec(Renamed.class, start.renamed("from", "origin"))),
                new Pair(RELEASED, codec(Inserted.class, start.added("via", ""))),
                new Pair(RELEASED, codec(Shorter.class, start.removed("from", ""))),
                new Pair(RELEASED, codec(Flight.class, start.removed("from", "").added("from", ""))),
                new Pair(
                        RELEASED,
                        codec(
                                Flight.class,
                                start.renamed("from", "x").renamed("to", "from").renamed("x", "to"))),
                new Pair(codec(Before.Item.class), codec(SameOrder.Item.class)),
                new Pair(
                        codec(Before.Item.class),
                        codec(After.Item.class, plain.renamed("Base.price", "Stocked.price"))));
    }

    @ParameterizedTest
    @MethodSource("conflicting")
    void conflict_isNoticedByBothAtTheFirstDigest_andNoDataIsExchanged(Pair pair) {
        Replica one = replica(1, pair.one).open();
        Replica other = replica(2, pair.other).open();
        Talk.deliver(one, other, one.digest());
        for (Replica each : List.of(one, other)) {
            assertEquals(
                    Set.of("IncompatibleTypeException"), each.stats().refused().keySet());
        }

        one.counter("sold").increment(1);
        other.counter("sold").increment(10);
        Talk.among(one, other);
        assertEquals(1, one.counter("sold").value());
        assertEquals(10, other.counter("sold").value());
    }

    @ParameterizedTest
    @MethodSource("compatible")
    void legitimateDifference_raisesNoAlarm(Pair pair) {
        Replica one = replica(1, pair.one).open();
        Replica other = replica(2, pair.other).open();
        one.counter("sold").increment(1);
        other.counter("sold").increment(10);
        Talk.among(one, other);
        for (Replica each : List.of(one, other)) {
            assertEquals(Map.of(), each.stats().refused());
            assertEquals(11, each.counter("sold").value());
        }
    }

    @Test
    void refusal_namesTheClassAndBothOrders() {
        Reaction reaction = replica(1, RELEASED)
                .open()
                .receive(replica(2, SWAPPED).open().parts().capabilities());
        assertEquals(Reaction.Outcome.REFUSED, reaction.outcome());
        Refusal refusal = reaction.refusals().get(0);
        assertEquals("Flight", refusal.object());
        String message = String.valueOf(refusal.reason().getMessage());
        assertTrue(
                message.startsWith("class 100 is stored as Flight[from, to] here, and as Swapped[to, from]"), message);
    }

    @Test
    void anySingleMessageOfTheFirstAnswer_isRefused() {
        for (int kept = 0; kept < 2; kept++) {
            Replica writer = replica(1, RELEASED).open();
            Replica reader = replica(2, SWAPPED).open();
            writer.register("flight").assign(FLIGHT);
            writer.parts().capabilities(); // lost, and digests have no tag after it
            for (int attempt = 0; attempt < 10 * kept; attempt++) {
                reader.receive(writer.digest()); // it then requests rows instead of events
            }
            List<byte[]> answer =
                    Talk.replies(writer, Talk.replies(reader, writer.digest()).get(0));
            assertEquals(1 + kept, answer.size());
            for (int index = answer.size() - 1; index >= 0; index--) {
                assertEquals(
                        Reaction.Outcome.REFUSED,
                        reader.receive(answer.get(index)).outcome());
            }
            assertEquals(Set.of(), reader.names());
            assertTrue(reader.version().isEmpty());
        }
    }

    @Test
    void eachPeerThatGetsDigestsInTurn_isCompared() {
        Replica first = replica(1, RELEASED).open();
        List<Replica> peers = List.of(
                replica(2, RELEASED).open(),
                replica(3, RELEASED).open(),
                replica(4, SWAPPED).open());
        peers.forEach(peer -> Talk.deliver(first, peer, first.digest()));
        assertFalse(first.stats().refused().isEmpty());
    }

    @Test
    void pushes_areRefusedUntilTheWriterIsCorrected() {
        Replica good = replica(1, RELEASED).open();
        Replica bad = replica(2, SWAPPED).open();
        Talk.among(good, bad);
        byte[] fromBad = Talk.push(bad, writer -> writer.register("back").assign(new Swapped("DUB", "MAD")));
        assertThrows(IncompatibleTypeException.class, () -> good.receive(fromBad));
        byte[] toBad = Talk.push(good, writer -> writer.register("out").assign(FLIGHT));
        assertThrows(IncompatibleTypeException.class, () -> bad.receive(toBad));

        Replica corrected = replica(2, codec(Swapped.class, ClassHistory.start("from", "to")))
                .open();
        Talk.among(corrected, good);
        assertEquals(
                Optional.of(new Swapped("MAD", "DUB")),
                corrected.register("out").value());
        good.receive(Talk.push(corrected, writer -> writer.counter("sold").increment()));
        assertEquals(1, good.counter("sold").value());
    }

    @Test
    void correctedWriterThatAnnouncesNothing_isAcceptedAfterAnAnswer() {
        Replica good = replica(1, RELEASED).open();
        Talk.among(good, replica(2, SWAPPED).open());
        Replica older = replica(2, RELEASED).open();
        older.counter("sold").increment();
        Talk.answer(older, good).forEach(good::receive);
        good.receive(Talk.push(older, writer -> writer.counter("sold").increment()));
        assertEquals(2, good.counter("sold").value());
    }

    @Test
    void changesOfTheWrongVersion_reachTheOthersThroughACorrectedReplica() {
        Replica good = replica(1, RELEASED).open();
        Replica bad = replica(2, SWAPPED).open();
        bad.counter("sold").increment();
        bad.register("back").assign(new Swapped("DUB", "MAD"));
        Talk.among(good, bad);

        bad.register("back").delete();
        Replica corrected = replica(3, RELEASED).open();
        bad.messagesSince(corrected.version()).forEachRemaining(corrected::receive);
        Talk.among(good, corrected);
        assertEquals(Set.of("sold"), good.names());
        assertEquals(1, good.counter("sold").value());
    }

    private static Storage storageOf(Codec codec) {
        Storage storage = new InMemoryStorage();
        try (Replica replica = replica(1, codec).storage(storage).open()) {
            replica.counter("sold").increment();
        }
        return storage;
    }

    private static void assertOpens(Storage storage, Codec codec) {
        try (Replica replica = replica(1, codec).storage(storage).open()) {
            assertEquals(1, replica.counter("sold").value());
        }
    }

    @ParameterizedTest
    @MethodSource("movedFields")
    void storage_doesNotOpenWithMovedFields_andStaysAsItWas(Pair pair) {
        Storage storage = storageOf(pair.one);
        IncompatibleTypeException refusal = assertThrows(
                IncompatibleTypeException.class,
                () -> replica(1, pair.other).storage(storage).open());
        assertTrue(String.valueOf(refusal.getMessage()).contains("class 100"), refusal::toString);
        assertOpens(storage, pair.one);
    }

    @ParameterizedTest
    @MethodSource("compatible")
    void storage_opensAfterALegitimateChange_andAfterItsRollback(Pair pair) {
        Storage storage = storageOf(pair.one);
        assertOpens(storage, pair.other);
        assertOpens(storage, pair.one);
    }

    @Test
    void storage_opensIfItsOrderIsDeclaredWrong_andThenRefusesThatOrder() {
        Storage storage = storageOf(SWAPPED);
        assertOpens(
                storage,
                Codec.builder()
                        .register(Flight.class, 100)
                        .ignoreStoredOrder(100, "to", "from")
                        .build());
        assertOpens(storage, RELEASED);
        assertThrows(IncompatibleTypeException.class, () -> assertOpens(storage, SWAPPED));
    }

    @Test
    void deltas_areRefusedByAConflictingPeer_andAppliedByOthers() {
        Replica sender = Replica.builder("sender").codec(RELEASED).open();
        Replica wrong = Replica.builder("wrong").codec(SWAPPED).open();
        Replica right = Replica.builder("right").codec(codec(Leg.class)).open();
        sender.register("flight").assign(FLIGHT);

        for (byte[] message : sender.deltasSince(wrong.version())) {
            assertEquals("Swapped", wrong.receive(message).refusals().get(0).object());
            assertEquals(List.of(), right.receive(message).refusals());
        }

        assertEquals(Optional.empty(), wrong.register("flight").value());
        assertEquals(
                Optional.of(new Leg("DUB", "MAD")), right.register("flight").value());
        assertEquals(sender.version(), right.version());
    }
}
