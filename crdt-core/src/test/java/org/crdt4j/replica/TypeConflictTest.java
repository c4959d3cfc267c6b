// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.store.SyncRules;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name that two replicas have created with different types. */
final class TypeConflictTest {

    private static final TypeConflict CART = new TypeConflict("cart", List.of("add-wins-set", "resettable-counter"));

    private final InMemoryStorage storage = new InMemoryStorage();
    private final Replica eu = builder("eu").storage(storage).open();
    private final Replica us = builder("us").open();

    private static ReplicaBuilder builder(String name) {
        return SmallMessages.of(Replica.builder(name)).retention(Duration.ZERO);
    }

    @BeforeEach
    void createBoth() {
        eu.<String>set("cart").add("milk");
        us.counter("cart").increment(3);
        us.counter("other").increment();
    }

    private static void assertBoth(Replica replica) {
        assertEquals(Set.of("milk"), replica.set("cart").elements());
        assertEquals(3, replica.counter("cart").value());
        assertEquals(List.of(CART), replica.typeConflicts());
    }

    @Test
    void bothAreKept_andEachReplicaIsToldOnce() {
        List<TypeConflict> told = new ArrayList<>();
        eu.onTypeConflict(told::add);
        Talk.among(eu, us);
        us.onTypeConflict(told::add);

        for (Replica replica : List.of(eu, us)) {
            assertBoth(replica);
            assertEquals(Set.of("cart", "other"), replica.names());
            assertEquals("add-wins-set", replica.explain("cart").orElseThrow().type());
            assertThrows(
                    IllegalArgumentException.class, () -> replica.text("cart").length());
        }
        eu.counter("cart").increment();
        us.<String>set("cart").add("tea");
        Talk.among(eu, us);
        assertEquals(4, us.counter("cart").value());
        assertEquals(Set.of("milk", "tea"), eu.set("cart").elements());
        assertEquals(eu.version(), us.version());
        assertTrue(eu.compact(List.of(eu.version(), us.version())));
        Talk.deliver(eu, us, eu.parts().audit().orElseThrow());
        assertEquals(List.of(CART, CART), told);
        assertEquals(Map.of("TypeConflict", 1L), us.stats().refused());
        assertEquals(0, eu.stats().divergences() + us.stats().divergences());
    }

    @Test
    void afterARestart_andAtANewcomer() {
        Talk.among(eu, us);
        eu.close();
        try (Replica fromRecords = builder("eu").storage(storage).open()) {
            assertBoth(fromRecords);
            fromRecords.checkpoint();
        }
        try (Replica fromSnapshot = builder("eu").storage(storage).open()) {
            assertBoth(fromSnapshot);
            Replica newcomer = builder("new").open();
            Talk.exchange(fromSnapshot, newcomer);
            assertBoth(newcomer);
            assertEquals(us.version(), newcomer.version());
        }
    }

    @Test
    void transaction_arrivesWhole_andReadsOneTypeWhileItChangesTheOther() {
        eu.receive(Talk.push(
                builder("asia").open(),
                asia -> asia.update(tx -> {
                    tx.counter("cart").increment(2);
                    tx.counter("orders").increment();
                })));
        assertEquals(1, eu.counter("orders").value());

        eu.update(tx -> {
            tx.<String>set("cart").add("tea");
            tx.<String>set("cart").add(tx.counter("cart").value() + " things");
        });
        assertThrows(
                IllegalArgumentException.class,
                () -> eu.update(tx -> {
                    tx.set("cart").clear();
                    tx.counter("cart").delete();
                }));
        assertEquals(Set.of("milk", "tea", "2 things"), eu.set("cart").elements());
    }

    @Test
    void listeners_hearTheirOwnType() {
        List<Object> ofSet = new ArrayList<>();
        List<Object> ofCounter = new ArrayList<>();
        List<Object> first = new ArrayList<>();
        us.counter("cart").onChange(ofCounter::add);
        Talk.among(eu, us);
        Subscription set = us.set("cart").onChange(ofSet::add);
        us.onChange("cart", first::add, change -> {});

        us.<String>set("cart").add("tea");
        set.close();
        us.<String>set("cart").add("jam");
        us.counter("cart").increment();

        assertEquals(1, ofSet.size());
        assertEquals(1, ofCounter.size());
        assertEquals(List.of(Map.of("cart", Set.of("milk"))), first);
    }

    @Test
    void deletingOne_endsTheConflict_evenAtAReplicaThatWasAwayUntilItWasDropped() {
        IntStream.range(0, 100).forEach(item -> us.<Integer, Integer>map("big").put(item, item));
        eu.<String>set("big").add("small");
        Replica away = builder("away").open();
        Talk.among(eu, us, away);

        eu.set("cart").delete();
        eu.set("big").delete();
        eu.<Integer, Integer>map("big").put(-1, -1);
        assertEquals(List.of(), eu.typeConflicts());
        assertEquals(
                "resettable-counter", eu.explain("cart").map(Explanation::type).orElseThrow());
        Talk.among(eu, us);
        assertThrows(IllegalArgumentException.class, () -> eu.set("cart").size());
        Talk.among(eu, us, away);

        for (Replica replica : List.of(eu, us, away)) {
            assertEquals(List.of(), replica.typeConflicts());
            assertEquals(3, replica.counter("cart").value());
            assertEquals(101, replica.map("big").size());
            assertEquals(eu.version(), replica.version());
            assertEquals(0, replica.stats().divergences());
        }
    }

    /* It has the set with the milk as bytes, and knows from eu that this set was deleted and dropped. */
    private Replica relayThatLacksTheSet(Replica away) {
        SyncRules lacksSets = new SyncRules() {
            @Override
            public boolean hasType(String name) {
                return !name.equals("add-wins-set");
            }
        };
        Replica relay = builder("relay").rules(lacksSets).open();
        Talk.among(eu, us, away);
        Talk.among(away, relay);
        eu.set("cart").delete();
        Talk.among(eu, us);
        Talk.among(eu, relay);
        return relay;
    }

    @Test
    void replicaThatCannotReadADeletedObject_doesNotBringItBack() {
        Replica away = builder("away").open();
        Replica relay = relayThatLacksTheSet(away);
        Replica newcomer = builder("new").open();

        Talk.among(relay, away, newcomer);
        Talk.among(eu, us, relay, away, newcomer);

        for (Replica replica : List.of(eu, us, away, newcomer)) {
            assertEquals(List.of(), replica.typeConflicts(), replica.name());
            assertEquals(3, replica.counter("cart").value());
            assertEquals(relay.version(), replica.version());
            assertEquals(0, replica.stats().divergences());
        }
    }

    @Test
    void replicaThatCannotReadADeletedObject_exportsOnlyTheOtherType(@TempDir Path folder) {
        Replica away = builder("away").open();
        Replica relay = relayThatLacksTheSet(away);
        Replica restored = builder("restored").open();

        relay.exportTo(folder.resolve("relay.crdt"));

        for (Replica importer : List.of(restored, away)) {
            assertEquals(List.of(), importer.importFrom(folder.resolve("relay.crdt")));
            assertEquals(List.of(), importer.typeConflicts(), importer.name());
            assertEquals(3, importer.counter("cart").value());
            assertEquals(relay.version(), importer.version());
        }
    }

    @Test
    void twoReplicasWithOneIdentity_keepBothTypes() {
        Replica one = builder("one").id(ReplicaId.of(7)).open();
        Replica twin = builder("twin").id(ReplicaId.of(7)).open();
        one.<String>set("cart").add("milk");
        twin.counter("cart").increment(3);
        Replica left = builder("left").open();
        Replica right = builder("right").open();
        Talk.exchange(one, left);
        Talk.exchange(twin, right);

        Talk.among(left, right);
        Talk.among(left, right);

        assertBoth(left);
        assertBoth(right);
    }
}
