// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The code of docs/guide/application-tests.md. */
class ApplicationTestsTest {

    @Test
    void clock() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
        try (Replica replica = Replica.builder("eu")
                .random(new Random(1)) // the same in each run
                .time(now::get)
                .open()) {
            replica.<String, Integer>map("prices").put("tea", 5);
            now.set(now.get().plus(Duration.ofMinutes(1)));
            replica.<String, Integer>map("prices").put("tea", 6);
            assertEquals(Optional.of(6), replica.map("prices").get("tea"));
        }
    }

    @Test
    void network() throws InterruptedException {
        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open();
                GossipNode first =
                        GossipNode.builder(eu).transport(network.transport()).start();
                GossipNode second = GossipNode.builder(us)
                        .transport(network.transport())
                        .seeds(first.address().toString())
                        .start()) {
            assertTrue(second.awaitPeers(1, Duration.ofMinutes(1)));
            network.lose(0.3); // from now on three messages of ten are lost
            eu.counter("sold").increment();
            assertTrue(us.await(eu.version(), Duration.ofMinutes(1))); // no sleep: it returns when the change is there
            assertEquals(1, us.counter("sold").value());
        }
    }

    final InMemoryNetwork network = new InMemoryNetwork(new Random(7));
    final AtomicLong nanos = new AtomicLong();

    Replica open(String name) {
        InstantSource time = () -> Instant.parse("2027-01-01T00:00:00Z").plusNanos(nanos.get());
        return Replica.builder(name).time(time).ticker(nanos::get).open();
    }

    GossipNode start(Replica replica, String... seeds) {
        var builder = GossipNode.builder(replica).transport(network.transport());
        return builder.seeds(seeds).start();
    }

    @Test
    void entryCrossesAHealedPartition_andExpires() throws InterruptedException {
        Duration limit = Duration.ofMinutes(1);
        try (Replica eu = open("eu");
                Replica us = open("us");
                Replica asia = open("asia");
                GossipNode first = start(eu);
                GossipNode second = start(us, first.address().toString());
                GossipNode third = start(asia, second.address().toString())) {
            assertTrue(third.awaitPeers(2, limit));

            // snippet: test-nodes
            network.cutOff(third.address());
            eu.expiringMap("workers").put("eu-1", "idle", Duration.ofMinutes(5));
            assertTrue(us.await(eu.version(), limit));
            assertEquals(0, asia.expiringMap("workers").size());

            network.healAll();
            assertTrue(asia.await(eu.version(), limit));
            assertEquals(1, asia.expiringMap("workers").size());

            nanos.addAndGet(Duration.ofMinutes(6).toNanos());
            assertEquals(0, asia.expiringMap("workers").size());
            // end
        }
    }
}
