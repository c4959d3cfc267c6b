// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A retired member returns with changes that no other replica has; the application needs no code for that. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RetiringTest {

    private final Transport transport = new InMemoryNetwork(new Random(1)).transport();

    @TempDir
    Path directory;

    private GossipNode start(Replica replica, String... seeds) {
        return LiveNodes.patient(replica)
                .transport(transport)
                .seeds(seeds)
                .interval(Duration.ofMillis(20), Duration.ofMillis(100))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(50))
                .start();
    }

    private static void awaitStock(Replica replica, long stock) throws InterruptedException {
        var there = new CountDownLatch(1);
        Runnable look = () -> {
            if (replica.counter("stock").value() == stock) {
                there.countDown();
            }
        };
        Subscription looking = replica.counter("stock").onChange(change -> look.run());
        try {
            look.run();
            assertTrue(
                    there.await(2, TimeUnit.MINUTES),
                    () -> "the stock is " + replica.counter("stock").value());
        } finally {
            looking.close();
        }
    }

    @Test
    @Tag("long")
    void retiredMemberWithDurableStorage_comesBackAndLosesNothing() throws Exception {
        Replica eu = Replica.builder("eu").open();
        Replica us =
                Replica.builder("us").storage(DurableStorage.open(directory)).open();
        ReplicaId before = us.id();
        try (GossipNode euNode = start(eu)) {
            String seed = euNode.address().toString();
            GossipNode usNode = start(us, seed);
            us.counter("stock").increment(5);
            awaitStock(eu, 5);
            assertThrows(IllegalStateException.class, () -> euNode.retire(before));
            usNode.leave();
            us.counter("stock").increment(3);
            us.close();
            assertTrue(euNode.members().stream()
                    .noneMatch(member ->
                            member.id().equals(before) && member.state().isPresent()));
            euNode.retire(before);
            assertEquals(List.of(eu.id()), eu.version().origins());

            CapturedLog log = new CapturedLog();
            Replica back = Replica.builder("us")
                    .storage(DurableStorage.open(directory))
                    .open();
            assertEquals(before, back.id());
            try (GossipNode backNode = start(back, seed)) {
                assertTrue(backNode.awaitPeers(1, Duration.ofMinutes(2)));
                eu.counter("stock").increment(1);
                awaitStock(eu, 9);
                awaitStock(back, 9);
                back.counter("stock").increment(1);
                awaitStock(eu, 10);
                assertTrue(back.await(eu.version(), Duration.ofMinutes(2)));
                assertEquals(before.nextIncarnation(), back.id());
                assertEquals(1, back.stats().identities());
                assertTrue(eu.await(back.version(), Duration.ofMinutes(2)));
                assertEquals(0, eu.stats().divergences() + back.stats().divergences());
            }
            back.close();
            log.close();
            assertEquals(
                    1,
                    log.with(before + " goes on as " + before.nextIncarnation()).size());
        }
        eu.close();
    }
}
