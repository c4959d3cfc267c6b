// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedPnCounter;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in the class comments of the core's main classes. */
final class JavadocSnippetsTest {

    private final Replica replica = Replica.builder("eu").open();

    @AfterEach
    void close() {
        replica.close();
    }

    private static void showReplicas() {
        // snippet: javadoc-Replica
        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open()) {
            eu.counter("likes").increment(2);
            us.counter("likes").increment(3);
            eu.deltasSince(us.version()).forEach(us::receive); // sends the missing changes
            System.out.println(us.counter("likes").value()); // 5
        }
        // end
    }

    @Test
    void replica_countsTheChangesOfItsPeer() throws Throwable {
        assertEquals(List.of("5"), Printed.by(JavadocSnippetsTest::showReplicas));
    }

    private static void showBuilder(Path directory) {
        // snippet: javadoc-ReplicaBuilder
        try (Replica replica = Replica.builder("eu")
                .storage(DurableStorage.open(directory)) // from the module crdt-net
                .open()) {
            replica.counter("starts").increment();
            System.out.println(replica.counter("starts").value()); // 1, and 2 in the next run
        }
        // end
    }

    @Test
    void builder_restoresTheStorage(@TempDir Path directory) throws Throwable {
        assertEquals(List.of("1"), Printed.by(() -> showBuilder(directory)));
        assertEquals(List.of("2"), Printed.by(() -> showBuilder(directory)));
    }

    @Test
    void codec_storesARegisteredRecord() {
        // snippet: javadoc-Codec
        record Item(String name, int cents) {}
        Codec codec = Codec.builder().register(Item.class, 100).build();
        AddWinsSet<Item> cart = new AddWinsSet<>();
        cart.add(new Item("tea", 350));
        byte[] saved = codec.save(cart);
        AddWinsSet<Item> loaded = codec.load(AddWinsSet.type(), saved); // has the tea
        // end
        assertEquals(Set.of(new Item("tea", 350)), loaded.value());
    }

    @Test
    void opReplica_appliesARepeatedOperationOnce() {
        // snippet: javadoc-OpReplica
        OpReplica<OpPnCounter, OpPnCounter.Add> eu = new OpReplica<>(OpPnCounter.type());
        OpReplica<OpPnCounter, OpPnCounter.Add> us = new OpReplica<>(OpPnCounter.type());
        byte[] message = eu.encode(eu.update(counter -> counter.increment(5)));
        us.receiveEncoded(message); // every other replica has to receive it
        us.receiveEncoded(message); // it may be late, repeated or out of order
        long value = us.object().value(); // 5
        byte[] saved = us.snapshot(); // for restore(), and for join() at a peer
        // end
        assertEquals(5, value);
        assertEquals(5, OpReplica.restore(OpPnCounter.type(), saved).object().value());
    }

    @Test
    void pnCounter_countsBothCopies() {
        // snippet: javadoc-PnCounter
        PnCounter eu = new PnCounter();
        PnCounter us = eu.fork(); // an independent copy
        eu.increment(5);
        us.decrement(2);
        long value = eu.merge(us).value(); // 3
        // end
        assertEquals(3, value);
    }

    @Test
    void addWinsSet_keepsAConcurrentAddition() {
        // snippet: javadoc-AddWinsSet
        AddWinsSet<String> phone = new AddWinsSet<>();
        phone.add("tea");
        AddWinsSet<String> laptop = phone.fork(); // an independent copy
        phone.remove("tea");
        laptop.add("tea"); // concurrent with the removal
        boolean hasTea = phone.merge(laptop).contains("tea"); // true
        // end
        assertTrue(hasTea);
    }

    @Test
    void lastWriterWinsMap_keepsTheNewestWriteOfEachKey() {
        // snippet: javadoc-LastWriterWinsMap
        LastWriterWinsMap<String, String> phone = new LastWriterWinsMap<>();
        phone.put("theme", "light");
        LastWriterWinsMap<String, String> laptop = phone.fork(); // an independent copy
        laptop.put("theme", "dark");
        phone.put("font", "serif");
        Map<String, String> settings = phone.merge(laptop).value(); // theme=dark and font=serif
        // end
        assertEquals(Map.of("theme", "dark", "font", "serif"), settings);
    }

    @Test
    void counterHandle_countsAndResets() {
        // snippet: javadoc-ReplicatedCounter
        ReplicatedCounter unread = replica.counter("unread");
        unread.increment(5);
        unread.decrement(2);
        long value = unread.value(); // 3
        unread.reset(); // back to 0
        // end
        assertEquals(3, value);
        assertEquals(0, unread.value());
    }

    @Test
    void pnCounterHandle_countsUpAndDown() {
        // snippet: javadoc-ReplicatedPnCounter
        ReplicatedPnCounter votes = replica.pnCounter("votes");
        votes.increment(5);
        votes.decrement(2);
        long value = votes.value(); // 3
        // end
        assertEquals(3, value);
    }

    @Test
    void setHandle_leavesItsSnapshotUnchanged() {
        // snippet: javadoc-ReplicatedSet
        ReplicatedSet<String> tags = replica.set("tags");
        tags.add("new");
        Set<String> before = tags.snapshot(); // stays [new]
        tags.remove("new");
        boolean isNew = tags.contains("new"); // false
        // end
        assertEquals(Set.of("new"), before);
        assertFalse(isNew);
    }

    @Test
    void mapHandle_readsValuesAndDefaults() {
        // snippet: javadoc-ReplicatedMap
        ReplicatedMap<String, String> settings = replica.map("settings");
        settings.put("theme", "dark");
        Optional<String> theme = settings.get("theme"); // Optional[dark]
        String font = settings.getOrDefault("font", "serif"); // serif, and nothing is written
        // end
        assertEquals(Optional.of("dark"), theme);
        assertEquals("serif", font);
        assertEquals(Map.of("theme", "dark"), settings.snapshot());
    }
}
