// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** A node lets time pass for its replica. */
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
}
