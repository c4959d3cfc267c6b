// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node lets time pass for its replica. */
@Tag("slow")
final class NodeExpiryTest {

    @Test
    void nodeWithoutPeers_expiresEntriesAndObjects() throws InterruptedException {
        AtomicLong nanos = new AtomicLong();
        try (Replica replica = Replica.builder("alone")
                        .ticker(nanos::get)
                        .timeToLive("cart/", Duration.ofDays(1))
                        .open();
                GossipNode node = GossipNode.builder(replica).cluster("expiry").start()) {
            replica.expiringMap("online").put("ann", "here", Duration.ofSeconds(30));
            replica.set("cart/ann").add("tea");
            CountDownLatch both = new CountDownLatch(2);
            replica.onChange("", change -> both.countDown());
            nanos.addAndGet(Duration.ofDays(1).toNanos());
            assertTrue(both.await(2, TimeUnit.MINUTES));
            assertEquals(Set.of(), replica.names());
            assertEquals(0, node.peers().size());
        }
    }

    @Test
    void changeOnTheOtherSideOfAPartition_keepsTheObject() throws InterruptedException {
        AtomicLong nanos = new AtomicLong();
        Transport transport = new InMemoryNetwork(new Random(1)).transport();
        Function<String, GossipNode.Builder> node = name -> GossipNode.builder(Replica.builder(name)
                        .ticker(nanos::get)
                        .timeToLive("cart/", Duration.ofDays(30))
                        .open())
                .transport(transport)
                .timers(LiveNodes.PATIENT)
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(50));
        try (GossipNode east = node.apply("east").start();
                GossipNode west =
                        node.apply("west").seeds(east.address().toString()).start()) {
            ReplicatedSet<String> cart = east.replica().set("cart/ann");
            cart.add("milk");
            await(east, () -> west.replica().set("cart/ann").contains("milk"));
            east.links().cut("west");
            await(east, () -> east.peers().isEmpty() && west.peers().isEmpty());
            nanos.addAndGet(Duration.ofDays(20).toNanos());
            west.replica().set("cart/ann").add("eggs");
            nanos.addAndGet(Duration.ofDays(20).toNanos());
            await(east, () -> {
                nanos.addAndGet(Duration.ofMinutes(1).toNanos());
                return cart.isEmpty();
            });
            east.links().healAll();
            await(east, () -> cart.snapshot().equals(Set.of("milk", "eggs")));
        }
    }

    private static void await(GossipNode node, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, () -> node.replica().names() + " " + node.members());
            node.awaitPeers(Integer.MAX_VALUE, Duration.ofMillis(10));
        }
    }
}
