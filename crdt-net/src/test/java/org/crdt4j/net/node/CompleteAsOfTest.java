// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.testing.CapturedLog;
import org.crdt4j.testing.SmallValues;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time up to which a node is complete advances only when it has the changes of all nodes. */
@Tag("slow")
final class CompleteAsOfTest extends LiveNodes {
    private static final List<String> ALL = List.of("eu", "us", "asia");
    private static final Duration SHORT = Duration.ofMillis(60);

    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private volatile Instant now = Instant.parse("2026-03-02T00:00:00Z");
    private NodeTimers timers = PATIENT;

    @Override
    Transport newTransport() {
        return network.transport();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }

    @Test
    void singleNode_isCompleteUntilItIsClosed() {
        GossipNode eu = node("eu");
        List<String> nodes = List.of("eu");
        assertEquals(Instant.EPOCH, eu.completeAsOf(nodes, Duration.ZERO));
        Instant first = now;
        assertEquals(first, eu.completeAsOf(nodes, Duration.ofSeconds(Long.MAX_VALUE)));
        pass(10);
        assertEquals(first, eu.completeAsOf(nodes, Duration.ZERO));
        eu.close();
        assertEquals(first, eu.completeAsOf(nodes, TIMEOUT));
    }

    @Test
    void partition_stopsBothSides_evenAfterTheyHaveForgottenEachOther() {
        timers = PATIENT.withProbe(Duration.ofMillis(40), Duration.ofMillis(200));
        GossipNode eu = node("eu");
        GossipNode us = node("us", eu);
        GossipNode asia = node("asia", eu, us);
        List<GossipNode> nodes = List.of(eu, us, asia);
        Instant before = now;
        nodes.forEach(node -> assertEquals(before, node.completeAsOf(ALL, TIMEOUT)));

        network.cutOff(asia.address());
        nodes.forEach(node -> node.replica().counter("orders").increment());
        pass(7200);
        nodes.forEach(node -> assertEquals(before, node.completeAsOf(ALL, SHORT)));
        await(() -> asia.members().size() == 1 && eu.members().size() == 2);
        nodes.forEach(node -> assertEquals(before, node.completeAsOf(ALL, SHORT)));

        network.heal(asia.address());
        for (GossipNode node : nodes) {
            assertEquals(now, node.completeAsOf(ALL, TIMEOUT));
            assertEquals(3, node.replica().counter("orders").value());
        }
    }

    @Test
    void nodeThatRestartsDuringACut_isNotComplete(@TempDir Path directory) throws InterruptedException {
        List<String> both = List.of("eu", "us");
        GossipNode eu = node("eu");
        try (Replica stored =
                        replica("us").storage(DurableStorage.open(directory)).open();
                GossipNode us = start(builder(stored).listen("us", 1), eu)) {
            stored.counter("orders").increment();
            assertEquals(now, us.completeAsOf(both, TIMEOUT));
        }
        network.cutOff(new PeerAddress("us", 1));
        eu.replica().counter("orders").increment();
        pass(10);
        try (Replica stored =
                        replica("us").storage(DurableStorage.open(directory)).open();
                GossipNode us = start(builder(stored).listen("us", 1), eu)) {
            assertTrue(us.awaitData(TIMEOUT));
            assertEquals(Instant.EPOCH, us.completeAsOf(both, SHORT));
            network.healAll();
            assertEquals(now, us.completeAsOf(both, TIMEOUT));
            assertEquals(2, stored.counter("orders").value());
        }
    }

    @Test
    void nodeThatHasNotMetItsSeed_isNotComplete() {
        GossipNode old = node("old");
        network.cutOff(old.address());
        assertEquals(Instant.EPOCH, node("new", old).completeAsOf(List.of("new"), SHORT));
    }

    @Test
    void missingNode_isLoggedAndWaitedFor_untilItIsTakenOffTheList() {
        GossipNode eu = node("eu");
        node("us", eu);
        node("shell", eu);
        assertTrue(eu.awaitPeers(2, TIMEOUT));
        try (CapturedLog log = new CapturedLog()) {
            assertEquals(Instant.EPOCH, eu.completeAsOf(ALL, SHORT));
            assertEquals(1, log.with("completeAsOf", "[asia]").size(), log::toString);
        }
        assertEquals(Instant.EPOCH, eu.completeAsOf(List.of("eu", "us", "us"), SHORT));
        assertEquals(now, eu.completeAsOf(List.of("eu", "us"), TIMEOUT));
    }

    @Test
    void eachList_getsTheTimeOfItsOwnNodes() {
        GossipNode eu = node("eu");
        GossipNode us = node("us", eu);
        Instant first = now;
        assertEquals(first, eu.completeAsOf(List.of("eu", "us"), TIMEOUT));
        us.leave();
        pass(10);
        assertEquals(now, eu.completeAsOf(List.of("eu"), TIMEOUT));
        assertEquals(first, eu.completeAsOf(List.of("us", "eu"), Duration.ZERO));
        assertEquals(Instant.EPOCH, eu.completeAsOf(List.of("eu", "us", "us"), Duration.ZERO));
        assertEquals(Instant.EPOCH, eu.completeAsOf(ALL, SHORT));
    }

    @Test
    void rollingDeploymentUnderOneName_advancesWithAllChanges() {
        List<String> two = Collections.nCopies(2, "shop");
        GossipNode older = node("shop");
        GossipNode newer = node("shop", older);
        for (int step = 1; step <= 3; step++) {
            GossipNode next = node("shop", newer);
            assertEquals(now, next.completeAsOf(Collections.nCopies(3, "shop"), TIMEOUT));
            older.replica().counter("orders").increment();
            pass(10);
            CompletableFuture<Void> leaving = CompletableFuture.runAsync(older::leave);
            assertEquals(now, next.completeAsOf(two, TIMEOUT));
            assertEquals(step, next.replica().counter("orders").value());
            leaving.join();
            older = newer;
            newer = next;
        }
    }

    @Test
    void refusedChangeOfAnUnlistedMember_holdsTheTimeBack() {
        GossipNode eu = start(builder(Replica.builder("eu")
                .codec(SmallValues.CODEC)
                .time((InstantSource) () -> now)
                .open()));
        Replica writer = Replica.builder("us").time((InstantSource) () -> now).open();
        writer.map("orders").put("o-17", SmallValues.TOO_LONG);
        GossipNode us = start(builder(writer), eu);
        await(() -> us.hasData() && eu.peers().size() == 1);
        assertEquals(Instant.EPOCH, eu.completeAsOf(List.of("eu"), SHORT));
        writer.map("orders").put("o-17", "tea");
        assertEquals(now, eu.completeAsOf(List.of("eu"), TIMEOUT));
        assertEquals(Set.of("o-17"), eu.replica().map("orders").snapshot().keySet());
    }

    @Test
    void timeOfAClockThatWasAhead_isDropped() {
        GossipNode eu = node("eu");
        assertEquals(now, eu.completeAsOf(List.of("eu"), TIMEOUT));
        pass(-3600);
        assertEquals(Instant.EPOCH, eu.completeAsOf(List.of("eu"), Duration.ZERO));
        assertEquals(now, eu.completeAsOf(List.of("eu"), TIMEOUT));
    }

    @Test
    void interruption_endsTheWaitAndStaysSet() {
        GossipNode eu = node("eu");
        Thread.currentThread().interrupt();
        assertEquals(Instant.EPOCH, eu.completeAsOf(ALL, Duration.ofDays(1)));
        assertTrue(Thread.interrupted());
    }

    @Test
    void badArguments_areRefused() {
        GossipNode eu = node("eu");
        assertThrows(IllegalArgumentException.class, () -> eu.completeAsOf(List.of(), SHORT));
        assertThrows(IllegalArgumentException.class, () -> eu.completeAsOf(ALL, SHORT.negated()));
    }

    private void pass(long seconds) {
        Instant next = now.plusSeconds(seconds);
        now = next;
    }

    private ReplicaBuilder replica(String name) {
        return Replica.builder(name).time((InstantSource) () -> now);
    }

    private GossipNode.Builder builder(Replica replica) {
        return builder(Participant.of(replica)).transport(network.transport()).timers(timers);
    }

    private GossipNode node(String name, GossipNode... seeds) {
        return start(builder(replica(name).open()), seeds);
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "the condition did not become true");
            LockSupport.parkNanos(5_000_000);
        }
    }
}
