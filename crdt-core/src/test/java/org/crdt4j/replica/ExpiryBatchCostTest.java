// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Test;

/** What a peer does for an expired object does not depend on how many others expire with it, or have expired before. */
final class ExpiryBatchCostTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Duration elapsed = Duration.ZERO;

    @Test
    void objectOfALargeBatch_costsAboutAsMuchAsOneOfASmallBatch() {
        bytesPerObject(10); // loads the classes
        long small = bytesPerObject(10);
        long large = bytesPerObject(500);
        assertTrue(large < 2 * small, () -> large + " bytes in a large batch, and " + small + " in a small one");
    }

    private long bytesPerObject(int carts) {
        try (Replica eu = open(1);
                Replica us = open(2)) {
            for (int cart = 0; cart < carts; cart++) {
                eu.set("cart/" + cart).add("tea");
            }
            Talk.among(eu, us);
            eu.expire();
            elapsed = elapsed.plusDays(2);
            List<byte[]> pushes = Talk.pushes(eu, Replica::expire);
            long before = THREADS.getCurrentThreadAllocatedBytes();
            pushes.forEach(us::receive);
            long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
            assertEquals(Set.of(), us.names());
            return bytes / carts;
        }
    }

    @Test
    void firstCopyOfANewReplica_costsLittleForEachExpiredObject() {
        int carts = 1_000;
        try (Replica eu = open(1);
                Replica fresh = open(2)) {
            for (int cart = 0; cart < carts; cart++) {
                eu.set("cart/" + cart).add("tea");
            }
            for (int round = 0; round < 3; round++) {
                elapsed = elapsed.plusDays(2);
                eu.expire();
                eu.digest();
            }
            List<byte[]> copy = eu.deltasSince(fresh.version());
            long before = THREADS.getCurrentThreadAllocatedBytes();
            copy.forEach(fresh::receive);
            fresh.expire();
            long bytes = (THREADS.getCurrentThreadAllocatedBytes() - before) / carts;
            assertEquals(eu.version(), fresh.version());
            assertTrue(bytes < 11_000, bytes + " bytes for each expired object");
        }
    }

    private Replica open(long id) {
        return Replica.builder("site-" + id)
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochSecond(1_000_000).plus(elapsed))
                .ticker(() -> elapsed.toNanos())
                .timeToLive("cart/", Duration.ofDays(1))
                .open();
    }
}
