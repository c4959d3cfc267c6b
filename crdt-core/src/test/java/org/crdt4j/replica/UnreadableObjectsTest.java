// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.message.BatchLimits;
import org.junit.jupiter.api.Test;

class UnreadableObjectsTest {

    private static final Stages STAGES =
            Stages.builder().path("new", "paid", "sent").build();

    private final InMemoryStorage storage = new InMemoryStorage();
    private final Replica young = Replica.builder("new version").open();
    private Replica old = Replica.builder("old version").storage(storage).open();

    private static ReplicatedStageRegister order(Replica replica) {
        return replica.stageRegister("order", "orders", STAGES);
    }

    private void restartOld() {
        old.close();
        old = Replica.builder("old version").storage(storage).open();
    }

    @Test
    void pushOfAnUnknownType_isKeptAndDoesNotHoldUpOthers() {
        List<byte[]> pushes = Talk.pushes(young, replica -> {
            order(replica).advance("paid");
            replica.set("tags").add("a");
            order(replica).advance("sent");
        });
        pushes.forEach(old::receive);
        assertEquals(Set.of("a"), old.set("tags").snapshot());
        assertEquals(young.version(), old.version());
        assertEquals(Set.of("order", "tags"), old.names());
        assertEquals(
                List.of("order"), old.unreadable().stream().map(Refusal::object).toList());
        assertEquals("sent", order(old).stage());
        assertEquals(List.of(), old.unreadable());
        Invariants.check(old);
    }

    @Test
    void unknownType_isStoredAndPassedOn_andAppearsAfterARestartWithTheType() {
        Talk.pushes(young, replica -> order(replica).advance("paid")).forEach(old::receive);
        Talk.among(young, old);
        restartOld();
        old.checkpoint();
        restartOld();
        Replica third = Replica.builder("third").open();
        order(third);
        Talk.among(old, third);
        assertEquals("paid", order(third).stage());
        assertEquals(young.version(), third.version());
        old.close();
        old = Replica.builder("new version now")
                .storage(storage)
                .type(StageRegister.of("orders", STAGES))
                .open();
        assertEquals(Set.of("order"), old.names());
        assertEquals("paid", order(old).stage());
    }

    @Test
    void rowOfAnUnknownType_isKeptAndPassedOn() {
        order(young).advance("paid");
        young.set("tags").add("a");
        Talk.among(young, old);
        assertEquals(young.version(), old.version());
        Replica third = Replica.builder("third").open();
        order(third);
        old.deltasSince(VersionVector.empty()).forEach(third::receive);
        assertEquals("paid", order(third).stage());
        assertEquals(young.version(), third.version());
    }

    @Test
    void listenersHearOfAnObjectThatBecomesReadable() {
        Talk.pushes(young, replica -> order(replica).advance("paid")).forEach(old::receive);
        List<String> changed = new ArrayList<>();
        old.onChange("", change -> changed.add(change.name()));
        old.stageRegister("another order", "orders", STAGES);
        assertEquals(List.of("order"), changed);
    }

    @Test
    void typeFirstUsedInATransaction_isKnownFromThenOn() {
        Talk.pushes(young, replica -> order(replica).advance("paid")).forEach(old::receive);
        old.update(tx -> tx.stageRegister("another order", "orders", STAGES).advance("paid"));
        assertEquals(Set.of("another order", "order"), old.names());
    }

    @Test
    void refusalNamesTheTypeAndWhatToDo() {
        Talk.pushes(young, replica -> order(replica).advance("paid")).forEach(old::receive);
        Optional<Explanation> explanation = old.explain("order");
        assertTrue(
                explanation.orElseThrow().value().contains("no type 'stage-register(orders)': register it"),
                explanation::toString);
        assertThrows(IllegalArgumentException.class, () -> old.set("order").add("x"));
    }

    private record Order(String id, int amount) {}

    private static final Codec NEW = Codec.builder().register(Order.class, 117).build();

    @Test
    void valueOfAnUnknownClass_stopsOnlyItsObject_andIsThereWhenTheClassIs() {
        Replica writer = Replica.builder("new version").codec(NEW).open();
        writer.map("orders").put("a", "plain");
        Talk.among(writer, old);
        writer.map("orders").put("b", new Order("b", 2));
        writer.counter("visits").increment();
        Talk.among(writer, old);
        assertEquals(writer.version(), old.version());
        assertEquals(1, old.counter("visits").value());
        IncompatibleTypeException reading = assertThrows(
                IncompatibleTypeException.class, () -> old.map("orders").get("a"));
        assertTrue(reading.getMessage().contains("117"), reading::getMessage);
        assertThrows(IncompatibleTypeException.class, () -> old.map("orders").put("c", "x"));
        assertThrows(
                IncompatibleTypeException.class,
                () -> old.update(tx -> {
                    tx.counter("visits").increment();
                    tx.map("orders").put("c", "x");
                }));
        assertEquals(1, old.counter("visits").value(), "nothing is half applied");
        assertEquals(Map.of(), old.stats().refused());
        assertEquals(0, old.stats().divergences() + writer.stats().divergences());
        old.close();
        old = Replica.builder("new version now").codec(NEW).storage(storage).open();
        assertEquals(
                Map.of("a", "plain", "b", new Order("b", 2)), old.map("orders").view());
    }

    @Test
    void rollback_opensTheStore_andPassesOnWhatItCannotRead() {
        old.close();
        old = Replica.builder("new version").codec(NEW).storage(storage).open();
        old.map("orders").put("b", new Order("b", 2));
        old.set("tags").add("a");
        old.checkpoint();
        old.map("orders").put("c", new Order("c", 3));
        restartOld();
        assertEquals(Set.of("a"), old.set("tags").snapshot());
        assertThrows(IncompatibleTypeException.class, () -> old.map("orders").size());
        Replica third = Replica.builder("third").codec(NEW).open();
        Talk.among(old, third);
        assertEquals(
                Map.of("b", new Order("b", 2), "c", new Order("c", 3)),
                third.map("orders").view());
        assertEquals(old.version(), third.version());
    }

    @Test
    void bytesThatWait_goWhenAStateReplacesThem() {
        Replica writer = Replica.builder("new version").codec(NEW).open();
        Talk.pushes(writer, replica -> {
                    for (int amount = 0; amount < 2_000; amount++) {
                        replica.register("last order").assign(new Order("a", amount));
                    }
                })
                .forEach(old::receive);
        long events = old.explain("last order").orElseThrow().bytes();
        assertTrue(events > BatchLimits.STANDARD.rowBytes(), () -> events + " bytes are too few for this test");
        Talk.deliver(writer, old, writer.digest());
        long state = old.explain("last order").orElseThrow().bytes();
        assertTrue(state * 100 < events, () -> state + " of " + events + " bytes are left");
    }
}
