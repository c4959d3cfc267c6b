// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.metrics.CrdtMetrics;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a node handles the storage of its replica: peers are notified of a failure, and the disk is not forced for each message. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FailedStorageTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Counts how often it is forced, and fails on request. */
    private static final class TestStorage implements Storage {
        private final InMemoryStorage kept = new InMemoryStorage();
        private final AtomicInteger forces = new AtomicInteger();
        private volatile boolean full;

        @Override
        public Optional<byte[]> loadSnapshot() {
            return kept.loadSnapshot();
        }

        @Override
        public List<byte[]> loadRecords() {
            return kept.loadRecords();
        }

        @Override
        public void append(byte[] record) {
            if (full) {
                throw new UncheckedIOException(new IOException("No space left on device"));
            }
            kept.append(record);
        }

        @Override
        public void force() {
            forces.incrementAndGet();
        }

        @Override
        public void replaceBy(byte[] snapshot) {
            kept.replaceBy(snapshot);
        }

        @Override
        public void close() {}
    }

    private static GossipNode.Builder node(Replica replica, Transport transport) {
        return LiveNodes.patient(replica).transport(transport).interval(Duration.ofMillis(50), Duration.ofMillis(200));
    }

    private static NodeListener whenLeft(Replica replica, CountDownLatch latch) {
        return new NodeListener() {
            @Override
            public void memberChanged(MemberStatus member) {
                if (member.id().equals(replica.id()) && member.state() == MemberState.LEFT) {
                    latch.countDown();
                }
            }
        };
    }

    @Test
    void nodeWithAFailedStorage_leaves_andSaysWhy() throws InterruptedException {
        Transport transport = new InMemoryNetwork(new Random(1)).transport();
        TestStorage disk = new TestStorage();
        CountDownLatch left = new CountDownLatch(1);
        try (Replica till = Replica.builder("till").storage(disk).open();
                Replica office = Replica.builder("office").open();
                GossipNode here = node(till, transport).start();
                GossipNode there = node(office, transport)
                        .seeds(here.address().toString())
                        .listener(whenLeft(till, left))
                        .start()) {
            assertTrue(there.awaitPeers(1, TIMEOUT));
            disk.full = true;
            assertThrows(UncheckedIOException.class, () -> till.counter("sold").increment(1));
            assertTrue(till.stats().hasStorageFailed());
            assertTrue(till.storageFailure().orElseThrow().contains("No space left on device"));
            IllegalStateException refusal = assertThrows(
                    IllegalStateException.class, () -> till.counter("sold").increment(1));
            assertTrue(refusal.getMessage().contains("No space left on device"), refusal::getMessage);
            AtomicLong failed = new AtomicLong();
            CrdtMetrics.bind(here, (meter, value) -> {
                if (meter.name().equals("crdt4j.replica.storage.failed")) {
                    failed.set(value.getAsLong());
                }
            });
            assertEquals(1, failed.get());
            assertTrue(
                    left.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS),
                    () -> there.members().toString());
        }
    }

    @Test
    void messagesThatAreTakenTogether_costOneForce() {
        TestStorage disk = new TestStorage();
        try (Replica office = Replica.builder("office").open();
                Replica till = Replica.builder("till").storage(disk).open()) {
            List<byte[]> pushes = new ArrayList<>();
            office.onPush(pushes::add);
            for (int sold = 0; sold < 20; sold++) {
                office.counter("sold").increment(1);
            }
            int before = disk.forces.get();
            List<Reaction> reactions = till.receiveAll(pushes);
            assertEquals(20, reactions.size());
            assertTrue(reactions.stream().allMatch(Reaction::grew));
            assertEquals(20, till.counter("sold").value());
            assertEquals(1, disk.forces.get() - before);
        }
    }

    @Test
    void refusedMessage_endsTheOthersBeforeIt() {
        try (Replica office = Replica.builder("office").open();
                Replica till = Replica.builder("till").open()) {
            office.counter("sold").increment(1);
            byte[] whole = office.deltasSince(VersionVector.empty()).get(0);
            byte[] damaged = {1, 2, 3};
            assertEquals(1, till.receiveAll(List.of(whole, damaged, whole)).size());
            assertThrows(RuntimeException.class, () -> till.receiveAll(List.of(damaged, whole)));
        }
    }
}
