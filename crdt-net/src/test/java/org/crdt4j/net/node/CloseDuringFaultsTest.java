// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real {@code close()} and {@code leave()} of a node without a storage, during a partition and while its only peer is being replaced. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CloseDuringFaultsTest {
    private static final NodeTimers HASTY = LiveNodes.PATIENT.withClose(Duration.ofMillis(200));

    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final List<GossipNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(node -> node.replica().close());
    }

    private GossipNode start(String name, NodeTimers timers, GossipNode... seeds) {
        GossipNode.Builder builder = GossipNode.builder(Replica.builder(name).open())
                .transport(network.transport())
                .timers(timers);
        List.of(seeds).forEach(seed -> builder.seeds(seed.address().toString()));
        GossipNode node = builder.start();
        nodes.add(node);
        return node;
    }

    /* The peer has the milk, and only this node has the tea and the rice. */
    private void writeAround(Runnable fault, GossipNode node) {
        var orders = node.replica().<String>set("orders");
        node.confirm(1, LiveNodes.TIMEOUT, () -> orders.add("milk")).join();
        fault.run();
        orders.add("tea");
        orders.add("rice");
    }

    /* Returns when the call waits or has ended. */
    private static void beginToStop(GossipNode node, boolean forGood) {
        begin(forGood ? node::leave : node::close);
    }

    private static void begin(Runnable stop) {
        Thread thread = new Thread(stop);
        thread.start();
        Await.until("the node stops", () -> thread.getState() == Thread.State.TIMED_WAITING || !thread.isAlive());
    }

    /* A machine that is busy for longer than the search lets the node give up, which it then has to report. */
    private static void assertHandedOverOrReported(GossipNode stopped, GossipNode peer) {
        long reported = stopped.unconfirmedAtClose();
        Set<String> held = peer.replica().<String>set("orders").snapshot();
        assertTrue(reported >= 3 - held.size(), () -> "the peer has " + held + ", and " + reported + " are reported");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void partitionThatOutlastsTheLimit_isReported(boolean forGood) {
        GossipNode peer = start("peer", HASTY);
        GossipNode node = start("node", HASTY, peer);
        writeAround(() -> network.cutOff(node.address()), node);
        beginToStop(node, forGood);
        assertHandedOverOrReported(node, peer);
        assertEquals(Set.of("milk"), peer.replica().<String>set("orders").snapshot());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void partitionThatEndsDuringTheWait_losesNothingSilently(boolean forGood) {
        GossipNode peer = start("peer", HASTY);
        GossipNode node = start("node", LiveNodes.PATIENT, peer);
        writeAround(() -> network.cutOff(node.address()), node);
        beginToStop(node, forGood);
        network.healAll();
        assertHandedOverOrReported(node, peer);
    }

    @Test
    void replicaThatIsClosedDuringAPartition_losesNothingSilently() {
        GossipNode peer = start("peer", HASTY);
        GossipNode node = start("node", LiveNodes.PATIENT, peer);
        writeAround(() -> network.cutOff(node.address()), node);
        begin(node.replica()::close);
        network.healAll();
        assertHandedOverOrReported(node, peer);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void peerThatIsKilledAndReplacedDuringTheWait_losesNothingSilently(boolean forGood) {
        GossipNode peer = start("peer", HASTY);
        GossipNode node = start("node", LiveNodes.PATIENT, peer);
        writeAround(() -> network.cutOff(peer.address()), node);
        peer.replica().close();
        beginToStop(node, forGood);
        assertHandedOverOrReported(node, start("successor", HASTY, node));
    }
}
