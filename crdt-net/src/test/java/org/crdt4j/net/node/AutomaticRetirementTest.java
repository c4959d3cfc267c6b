// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes retire dead members without storage by themselves. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class AutomaticRetirementTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Transport transport = new InMemoryNetwork(new Random(1)).transport();
    private final List<GossipNode> nodes = new ArrayList<>();
    private final TeardownClock teardownClock = new TeardownClock();

    @AfterEach
    void closeAll() {
        teardownClock.speedUp();
        nodes.forEach(GossipNode::close);
    }

    private GossipNode.Builder soon(GossipNode.Builder node) {
        return node.retireAfter(Duration.ofMillis(100));
    }

    private GossipNode start(Replica replica, UnaryOperator<GossipNode.Builder> settings, GossipNode... seeds)
            throws InterruptedException {
        GossipNode.Builder builder = GossipNode.builder(replica)
                .transport(transport)
                .nanoTime(teardownClock)
                .timers(LiveNodes.PATIENT.withProbe(Duration.ofMillis(25), Duration.ofHours(1)))
                .interval(Duration.ofMillis(20), Duration.ofMillis(100))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(50));
        for (GossipNode seed : seeds) {
            builder.seeds(seed.address().toString());
        }
        GossipNode node = settings.apply(builder).start();
        nodes.add(node);
        assertTrue(node.awaitData(TIMEOUT));
        return node;
    }

    /* a node whose first change its seed has */
    private GossipNode writer(Replica replica, UnaryOperator<GossipNode.Builder> settings, GossipNode seed)
            throws InterruptedException {
        GossipNode node = start(replica, settings, seed);
        replica.boundedCounter("stock").increment(10);
        assertTrue(seed.replica().await(replica.version(), TIMEOUT));
        return node;
    }

    private static Replica replica(String name) {
        return Replica.builder(name).open();
    }

    private static void await(GossipNode node, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, () -> node.replica().version() + " " + node.members());
            node.awaitPeers(Integer.MAX_VALUE, Duration.ofMillis(10));
        }
    }

    private static boolean knows(GossipNode node, ReplicaId member) {
        return node.replica().version().get(member) > 0
                || node.members().stream().anyMatch(status -> status.id().equals(member));
    }

    /* a peer says that it has no storage before it reports its version */
    private static boolean hasHeard(GossipNode node, GossipNode peer) {
        return node.peers().stream()
                .anyMatch(status -> status.id().equals(peer.replica().id())
                        && status.unseen().isPresent());
    }

    private static void awaitRetired(GossipNode node, ReplicaId member) {
        await(node, () -> !knows(node, member));
    }

    @Test
    @Tag("slow")
    void killedPod_leavesVersionsAndMembers_butNotOneWithAStorage() throws InterruptedException {
        GossipNode first = start(replica("first"), this::soon);
        GossipNode second = start(replica("second"), this::soon, first);
        GossipNode stored =
                writer(Replica.builder("stored").storage(new InMemoryStorage()).open(), this::soon, first);
        stored.close();
        for (int kill = 0; kill < 2; kill++) {
            GossipNode pod = writer(replica("pod"), this::soon, first);
            await(second, () -> hasHeard(second, pod));
            await(second, () -> second.replica().version().get(pod.replica().id()) > 0);
            pod.close();
            awaitRetired(first, pod.replica().id());
            awaitRetired(second, pod.replica().id());
        }
        assertEquals(1, first.replica().version().get(stored.replica().id()));
        assertEquals(30, second.replica().boundedCounter("stock").value());
    }

    @Test
    void manyPodsKilledInARow_areAllRetired() throws InterruptedException {
        GossipNode survivor = start(replica("survivor"), this::soon);
        int pods = Scale.isFull() ? 60 : 15;
        for (int kill = 0; kill < pods; kill++) {
            writer(replica("pod" + kill), this::soon, survivor).close();
        }
        await(
                survivor,
                () -> survivor.members().size() == 1
                        && survivor.replica().version().size() == 1);
        assertEquals(10L * pods, survivor.replica().boundedCounter("stock").value());
    }

    @Test
    void bothSidesOfAPartition_retireEachOtherAndReturnWithWritesAndRights() throws InterruptedException {
        GossipNode east = start(replica("east"), this::soon);
        GossipNode west = writer(replica("west"), this::soon, east);
        east.replica().boundedCounter("stock").increment(10);
        assertTrue(west.replica().await(east.replica().version(), TIMEOUT));
        List<ReplicaId> ids = List.of(east.replica().id(), west.replica().id());

        east.links().cut("west");
        awaitRetired(east, ids.get(1));
        awaitRetired(west, ids.get(0));
        east.replica().boundedCounter("stock").decrement(3);
        west.replica().boundedCounter("stock").decrement(4);
        east.links().healAll();

        for (GossipNode node : List.of(east, west)) {
            await(node, () -> node.replica().boundedCounter("stock").value() == 13);
        }
        assertTrue(west.replica().boundedCounter("stock").requestRights(13, TIMEOUT));
        west.replica().boundedCounter("stock").decrement(13);
        await(east, () -> east.replica().boundedCounter("stock").value() == 0);
        assertEquals(ids, List.of(east.replica().id(), west.replica().id()));
    }

    @Test
    void nodeThatNeverMetThePod_retiresItAfterAllWhoDidAreGone() throws InterruptedException {
        GossipNode witness = start(replica("witness"), UnaryOperator.identity());
        GossipNode pod = writer(replica("pod"), this::soon, witness);
        pod.close();
        await(
                witness,
                () -> witness.stats().membership().deaths() > 0
                        && witness.peers().isEmpty());
        GossipNode later = start(replica("later"), node -> node.retireAfter(Duration.ofSeconds(1)), witness);
        witness.close();
        awaitRetired(later, pod.replica().id());
        assertEquals(10, later.replica().boundedCounter("stock").value());
    }

    @Test
    void nodeThatRetiresManually_leavesItToOthers() throws InterruptedException {
        GossipNode manual = start(replica("manual"), node -> soon(node).retireManually());
        GossipNode other = start(replica("other"), this::soon, manual);
        GossipNode pod = writer(replica("pod"), this::soon, other);
        assertTrue(pod.awaitPeers(2, TIMEOUT));
        await(
                manual,
                () -> manual.members().stream()
                                .filter(member -> member.address() != null)
                                .count()
                        == 3);
        pod.close();
        awaitRetired(other, pod.replica().id());
        assertTrue(knows(manual, pod.replica().id()));
        assertEquals(0, manual.replica().stats().localEvents());
        assertThrows(
                IllegalArgumentException.class,
                () -> GossipNode.builder(replica("x")).retireAfter(Duration.ZERO));
    }

    @Test
    void jobsThatWriteFromTheirStartUntilAfterTheyHaveLeft_leaveTheVersion() throws InterruptedException {
        GossipNode survivor = start(replica("survivor"), this::soon);
        survivor.replica().counter("visits").increment();
        // A sink can run in another thread. If it is late, the node sees no reason for a second handover.
        AtomicInteger writesAfterHandovers = new AtomicInteger();
        for (int life = 0; life < 5; life++) {
            Replica job = replica("job");
            job.counter("visits").increment();
            start(job, other -> other.cluster("other")); // without a second node, the replica would refuse the writes
            GossipNode node = start(job, this::soon, survivor);
            job.onPush(
                    message -> { // writes under each identity that a handover gives it
                        if (job.version().get(job.id()) == 0) {
                            job.counter("visits").increment();
                            writesAfterHandovers.incrementAndGet();
                        }
                    });
            int earlier = writesAfterHandovers.get();
            node.leave();
            assertTrue(writesAfterHandovers.get() > earlier);
        }
        await(survivor, () -> survivor.replica().version().size() == 1);
        assertEquals(
                6 + writesAfterHandovers.get(),
                survivor.replica().counter("visits").value());
    }
}
