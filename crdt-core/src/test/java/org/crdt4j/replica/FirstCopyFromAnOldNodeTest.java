// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.crdt4j.codec.Codec;
import org.junit.jupiter.api.Test;

/** A node keeps a push whose class it lacks, on an object that it had dropped. A new node then gets its first copy from there. */
final class FirstCopyFromAnOldNodeTest {

    private record Order(String id) {}

    private final Replica first = builder("first").open();
    private final Replica upgraded = builder("upgraded")
            .codec(Codec.builder().register(Order.class, 100).build())
            .open();
    private final Replica old = builder("old").open();
    private final Replica newcomer = builder("newcomer").open();

    private static ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .retention(Duration.ZERO)
                .time(() -> Instant.EPOCH)
                .ticker(() -> 0);
    }

    private void writeBesideADeletion(Consumer<Replica> earlier, Consumer<Replica> deletion, Consumer<Replica> later) {
        byte[] written = Talk.push(first, earlier);
        upgraded.receive(written);
        old.receive(written);
        old.receive(Talk.push(first, deletion));
        old.compact();
        assertEquals(1, old.stats().collected());
        old.receive(Talk.push(upgraded, later));
    }

    private boolean completesWith(Replica peer) {
        for (int round = 0; round < 5; round++) {
            Talk.deliver(peer, newcomer, peer.digest());
        }
        return newcomer.version().covers(old.version());
    }

    @Test
    void transaction_doesNotWaitForEventsThatWereDropped() {
        writeBesideADeletion(
                at -> at.list("orders").add("none"),
                at -> at.list("orders").delete(),
                at -> at.update(tx -> {
                    tx.counter("stock").decrement();
                    tx.list("orders").add(new Order("o-17"));
                }));

        assertTrue(completesWith(old));
        assertEquals(-1, newcomer.counter("stock").value());
    }

    /* This is a known limit, which the page on changing classes states. */
    @Test
    void writeThatReplacesADroppedOne_keepsTheCopyIncomplete_untilAReplicaCanReadIt() {
        writeBesideADeletion(
                at -> at.multiValueRegister("last order").assign("none"),
                at -> at.multiValueRegister("last order").delete(),
                at -> at.multiValueRegister("last order").assign(new Order("o-17")));

        assertFalse(completesWith(old));
        Talk.exchange(old, upgraded);
        assertTrue(completesWith(upgraded));
    }
}
