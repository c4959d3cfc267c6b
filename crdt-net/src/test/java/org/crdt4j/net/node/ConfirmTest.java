// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Live nodes whose writes, reads and stops wait for peers. Their rounds of digests are too rare to help. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ConfirmTest {
    private static final Duration LONG = LiveNodes.TIMEOUT;
    private static final Duration SHORT = Duration.ofMillis(100);

    private final Transport transport = new InMemoryNetwork(new Random(1)).transport();
    private final List<GossipNode> nodes = new ArrayList<>();

    /** A storage whose forcing can be held up. */
    private static final class SlowDisk implements Storage {
        private final InMemoryStorage kept = new InMemoryStorage();
        private volatile CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);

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
            kept.append(record);
        }

        @Override
        public void force() {
            released.join();
        }

        @Override
        public void replaceBy(byte[] snapshot) {
            kept.replaceBy(snapshot);
        }

        @Override
        public void close() {}

        SlowDisk copy() {
            SlowDisk copy = new SlowDisk();
            loadSnapshot().ifPresent(copy::replaceBy);
            loadRecords().forEach(copy::append);
            return copy;
        }
    }

    @AfterEach
    void stop() {
        nodes.forEach(GossipNode::close);
    }

    private GossipNode start(String name) {
        return start(LiveNodes.patient(Replica.builder(name).open()));
    }

    private GossipNode start(String name, Storage storage) {
        return start(LiveNodes.patient(Replica.builder(name).storage(storage).open()));
    }

    private GossipNode start(GossipNode.Builder builder) {
        nodes.forEach(node -> builder.seeds(node.address().toString()));
        GossipNode node =
                builder.transport(transport).interval(Duration.ofHours(1)).start();
        nodes.add(node);
        return node;
    }

    private static void order(GossipNode node, String order) {
        node.replica().<String>set("orders").add(order);
    }

    private static Set<String> orders(GossipNode node) {
        return node.replica().<String>set("orders").snapshot();
    }

    private static TooFewPeersException failureOf(CompletableFuture<Void> future) {
        return assertInstanceOf(
                TooFewPeersException.class,
                assertThrows(CompletionException.class, future::join).getCause());
    }

    @Test
    void peerThatIsRefusedForAReusedId_confirmsNothing() {
        ReplicaId fixed = ReplicaId.of(7);
        GossipNode peer = start("peer", new InMemoryStorage());
        GossipNode earlier = start(LiveNodes.patient(Replica.builder("shop")
                .parts()
                .id(fixed)
                .storage(new InMemoryStorage())
                .open()));
        earlier.confirm(1, LONG, () -> IntStream.range(0, 20).forEach(old -> order(earlier, "old " + old)))
                .join();
        earlier.close();
        nodes.remove(earlier);

        Replica onEmptyDisk = Replica.builder("shop")
                .parts()
                .id(fixed)
                .storage(new InMemoryStorage())
                .open();
        onEmptyDisk.set("orders").add("early");
        GossipNode later = start(LiveNodes.patient(onEmptyDisk).timers(LiveNodes.PATIENT.withClose(SHORT)));
        Await.until("the refusal", () -> later.stats().rejects(RejectReason.REFUSED_DATA) > 0);

        failureOf(later.confirm(1, SHORT.multipliedBy(3), () -> order(later, "new")));
        assertFalse(orders(peer).contains("new"));
        later.close();
        assertEquals(2, later.unconfirmedAtClose());
    }

    /* The clock stands still until the reader waits, so a slow machine cannot cause a suspicion before that. */
    @Test
    void nodeThatWaitsForItsDisk_suspectsNoPeer() {
        SlowDisk disk = new SlowDisk();
        AtomicLong time = new AtomicLong();
        AtomicLong pace = new AtomicLong();
        Duration probe = Duration.ofMillis(2);
        GossipNode stalled =
                start(LiveNodes.patient(Replica.builder("stalled").storage(disk).open())
                        .timers(LiveNodes.PATIENT.withProbe(probe, Duration.ofHours(1)))
                        .nanoTime(() -> time.addAndGet(pace.get())));
        GossipNode healthy = start(LiveNodes.patient(Replica.builder("healthy").open())
                .timers(LiveNodes.PATIENT.withProbe(Duration.ofHours(1), Duration.ofHours(2))));
        healthy.confirm(1, LONG, () -> order(healthy, "first")).join();
        disk.released = new CompletableFuture<>();
        try {
            order(healthy, "second");
            Await.until("the merge", () -> orders(stalled).contains("second"));
            pace.set(probe.toNanos() / 20);
            Await.until("a hundred probe intervals", () -> time.get() > 100 * probe.toNanos());
            assertEquals(0, stalled.stats().membership().suspicions());
        } finally {
            disk.released.complete(true);
        }
    }

    /* Gives a replica a change that no node pushes. If asked, the change before it is lost. */
    private static void receiveFromElsewhere(GossipNode node, String order, boolean afterGap) {
        try (Replica other = Replica.builder("other").open()) {
            if (afterGap) {
                other.counter("lost").increment();
            }
            other.onPush(node.replica()::receive);
            other.<String>set("orders").add(order);
        }
    }

    @Test
    void confirmedWrites_areAtThePeers_alsoIfManyWaitAtOnce() {
        GossipNode eu = start("eu");
        GossipNode us = start("us");
        GossipNode asia = start("asia");
        List<CompletableFuture<Boolean>> arrived = IntStream.range(0, 300)
                .mapToObj(number -> "order " + number)
                .map(order -> asia.confirm(2, LONG, () -> order(asia, order))
                        .thenApply(
                                done -> orders(eu).contains(order) && orders(us).contains(order)))
                .toList();
        assertTrue(arrived.stream().allMatch(CompletableFuture::join));
    }

    @Test
    void writeWithoutPeers_timesOut_andStillSpreads() {
        GossipNode eu = start("eu");
        TooFewPeersException failure = failureOf(eu.confirm(1, SHORT, () -> order(eu, "milk")));
        assertEquals(List.of(1, 0), List.of(failure.required(), failure.reached()));
        assertEquals(0, failureOf(eu.catchUp(1, SHORT)).reached());

        GossipNode us = start("us");
        us.catchUp(1, LONG).join();
        assertEquals(Set.of("milk"), orders(us));
    }

    @Test
    void closing_endsTheWaits_andSaysHowManyPeersTheyHave() {
        GossipNode eu = start("eu");
        start("us");
        CompletableFuture<Void> two = eu.confirm(2, Duration.ofSeconds(Long.MAX_VALUE), () -> order(eu, "milk"));
        eu.confirm(1, LONG).join();
        eu.close();
        assertEquals(1, failureOf(two).reached());
        assertEquals(0, failureOf(eu.confirm(1, LONG)).reached());
    }

    @Test
    void peerThatHasLeft_isNotCountedBesideItsSuccessor() {
        GossipNode eu = start("eu");
        GossipNode old = start("old");
        CompletableFuture<Void> two = eu.confirm(2, LONG, () -> order(eu, "milk"));
        eu.confirm(1, LONG).join();
        old.leave();
        start("new");
        eu.confirm(1, LONG).join();
        eu.close();
        assertEquals(1, failureOf(two).reached());
    }

    @Test
    void badArguments_areRefusedBeforeTheChange() {
        GossipNode eu = start("eu");
        assertThrows(IllegalArgumentException.class, () -> eu.confirm(-1, LONG, () -> order(eu, "milk")));
        assertThrows(IllegalArgumentException.class, () -> eu.confirm(1, Duration.ZERO, () -> order(eu, "milk")));
        assertThrows(IllegalStateException.class, eu::unconfirmedAtClose);
        assertEquals(Set.of(), orders(eu));
        assertTrue(eu.confirm(0, LONG).isDone());
    }

    @Test
    void peerWithAStorage_confirmsWhatIsOnItsDisk_andPeersShowsTheRest() {
        SlowDisk disk = new SlowDisk();
        start("us", disk);
        GossipNode eu = start("eu");
        eu.confirm(1, LONG, () -> order(eu, "milk")).join();
        disk.released = new CompletableFuture<>();
        try {
            assertEquals(
                    0, failureOf(eu.confirm(1, SHORT, () -> order(eu, "tea"))).reached());
            order(eu, "rice");
            assertTrue(eu.peers().get(0).unseen().orElseThrow() > 0);
        } finally {
            disk.released.complete(true);
        }
        eu.confirm(1, LONG).join();
        assertEquals(OptionalLong.of(0), eu.peers().get(0).unseen());
    }

    @Test
    void changesThatWereNeverPushed_areFetched_alsoBehindAGapThatNeverCloses() {
        GossipNode eu = start("eu");
        GossipNode us = start("us");
        for (boolean afterGap : new boolean[] {false, true}) {
            eu.confirm(1, LONG, () -> receiveFromElsewhere(eu, "written " + afterGap, afterGap))
                    .join();
            assertEquals(orders(eu), orders(us));
            receiveFromElsewhere(us, "read " + afterGap, afterGap);
            eu.catchUp(1, LONG).join();
            assertEquals(orders(us), orders(eu));
        }
        assertEquals(4, orders(eu).size());
    }

    @Test
    void writeAfterARestoredBackup_isNotTakenForTheOneWithItsNumber() {
        GossipNode us = start("us");
        SlowDisk disk = new SlowDisk();
        GossipNode eu = start("eu", disk);
        order(eu, "milk");
        SlowDisk backup = disk.copy();
        order(eu, "tea");
        eu.close();

        Replica restored = Replica.builder("eu").storage(backup).open();
        restored.<String>set("orders").add("rice");
        start(LiveNodes.patient(restored)).confirm(1, LONG).join();
        assertEquals(Set.of("milk", "tea", "rice"), orders(us));
    }

    @Test
    void listenersAndStagesOfAFuture_mayWaitForAnotherConfirmation() {
        GossipNode eu = start("eu");
        GossipNode us = start("us");
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        us.replica().counter("asked").onChange(change -> {
            us.confirm(1, LONG, () -> order(us, "milk"))
                    .thenRun(() -> us.confirm(1, LONG, () -> order(us, "tea")).join())
                    .join();
            answered.complete(true);
        });
        eu.replica().counter("asked").increment();
        answered.join();
        assertEquals(Set.of("milk", "tea"), orders(eu));
    }

    @Test
    void jobThatStopsBeforeItHasALink_handsEverythingOver() {
        GossipNode eu = start("eu");
        Replica loaded = Replica.builder("job").open();
        IntStream.range(0, 2000).forEach(number -> loaded.<String>set("orders").add("order " + number));
        GossipNode job = start(LiveNodes.patient(loaded));
        job.leave();
        assertEquals(2000, orders(eu).size());
        assertEquals(0, job.unconfirmedAtClose());
    }

    @Test
    void nodeThatReachesItsLimit_saysHowManyChangesRemain() {
        SlowDisk disk = new SlowDisk();
        start("us", disk);
        GossipNode eu =
                start(GossipNode.builder(Replica.builder("hurried").open()).timers(LiveNodes.PATIENT.withClose(SHORT)));
        eu.confirm(1, LONG, () -> order(eu, "milk")).join();
        disk.released = new CompletableFuture<>();
        try (CapturedLog log = new CapturedLog()) {
            receiveFromElsewhere(eu, "tea", false);
            receiveFromElsewhere(eu, "rice", false);
            eu.close();
            assertEquals(2, eu.unconfirmedAtClose());
            assertEquals(
                    1, log.with("hurried: stops with 2 changes", "may be lost").size(), log::toString);
        } finally {
            disk.released.complete(true);
        }
    }

    @Test
    void lastNode_doesNotWait_andKnowsThatItHasTheOnlyCopy() {
        GossipNode eu = start(GossipNode.builder(Replica.builder("last").open())
                .timers(LiveNodes.PATIENT.withClose(Duration.ofDays(1))));
        GossipNode us = start("us");
        order(us, "milk");
        us.close();
        eu.close();
        assertEquals(List.of(0L, 1L), List.of(us.unconfirmedAtClose(), eu.unconfirmedAtClose()));
    }

    @Test
    void stagesThatBlock_holdUpNoOtherFuture() throws InterruptedException {
        GossipNode eu = start("eu");
        int stages = 20 + Runtime.getRuntime().availableProcessors();
        Semaphore database = new Semaphore(0);
        CountDownLatch blocked = new CountDownLatch(stages);
        for (int stage = 0; stage < stages; stage++) {
            CompletableFuture<Void> _ = eu.confirm(1, LONG).thenRun(() -> {
                blocked.countDown();
                database.acquireUninterruptibly();
            });
        }
        try {
            start("us");
            assertTrue(blocked.await(LONG.toSeconds(), TimeUnit.SECONDS));
            eu.confirm(1, LONG).join();
            assertEquals(2, failureOf(eu.confirm(2, SHORT)).required());
        } finally {
            database.release(stages);
        }
    }

    @Test
    void peerThatWaitsForItsFirstData_countsForAReadOnlyAfterwards() {
        GossipNode eu = start("eu");
        order(eu, "milk");
        eu.links().cutAll();
        start("us");
        GossipNode asia = start("asia");
        asia.confirm(1, LONG).join();
        assertEquals(0, failureOf(asia.catchUp(1, SHORT)).reached());

        CompletableFuture<Void> read = asia.catchUp(2, LONG);
        eu.links().healAll();
        read.join();
        assertEquals(Set.of("milk"), orders(asia));
    }

    @Test
    void readsInANewEmptyCluster_complete() {
        List.of(start("eu"), start("us"), start("asia"))
                .forEach(node -> node.catchUp(2, LONG).join());
        assertTrue(nodes.stream().allMatch(node -> node.replica().names().isEmpty()));
    }

    @Test
    void peerWhoseReplicaIsClosed_isNotWaitedFor() {
        GossipNode eu = start(GossipNode.builder(Replica.builder("eu").open())
                .timers(LiveNodes.PATIENT.withClose(Duration.ofDays(1))));
        GossipNode us = start("us", new InMemoryStorage()); // it hands no ID over, which would add changes at eu
        eu.confirm(1, LONG).join();
        us.replica().close();
        order(eu, "milk");
        eu.close();
        assertEquals(1, eu.unconfirmedAtClose());
    }
}
