// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A replica that is closed before its node ends that node first, so the order of the two calls loses nothing. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReplicaClosedFirstTest {
    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();
    private final Replica shop = Replica.builder("shop").open();
    private final GossipNode peer = builder(Replica.builder("peer").open()).start();

    @AfterEach
    void closeAll() {
        release.complete(true);
        shop.close();
        peer.replica().close();
    }

    private GossipNode.Builder builder(Replica replica) {
        return LiveNodes.patient(replica).transport(network.transport());
    }

    private GossipNode join(Replica replica) {
        GossipNode node = builder(replica).seeds(peer.address().toString()).start();
        node.confirm(1, LiveNodes.TIMEOUT, () -> replica.set("orders").add("milk"))
                .join();
        return node;
    }

    /* The peer keeps its link, and takes no change until the release. */
    private void blockPeer() {
        CompletableFuture<Boolean> isBlocked = new CompletableFuture<>();
        Thread.ofPlatform()
                .start(() -> peer.replica().update(_ -> {
                    isBlocked.complete(true);
                    release.join();
                }));
        isBlocked.join();
    }

    /* Returns when the action waits. */
    private static Thread begin(Runnable action) {
        Thread thread = new Thread(action);
        thread.start();
        Await.until("the wait", () -> {
            Thread.State state = thread.getState();
            return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING || !thread.isAlive();
        });
        return thread;
    }

    private void assertPeerHas(String... orders) {
        assertEquals(Set.of(orders), peer.replica().<String>set("orders").snapshot());
    }

    @Test
    void changesThatNoPeerHas_areHandedOver() throws InterruptedException {
        GossipNode node = join(shop);
        blockPeer();
        shop.set("orders").add("tea");

        Thread closing = begin(shop::close);
        assertTrue(closing.isAlive());
        release.complete(true);
        closing.join();

        assertTrue(node.isClosed());
        assertEquals(0, node.unconfirmedAtClose());
        assertPeerHas("milk", "tea");
    }

    @Test
    void secondShutdownHook_waitsForTheNodeThatIsLeaving() throws InterruptedException {
        GossipNode node = join(shop);
        blockPeer();
        shop.set("orders").add("tea");

        Thread leaving = begin(node::leave);
        Thread closing = begin(shop::close);
        assertTrue(closing.isAlive());
        release.complete(true);
        closing.join();
        leaving.join();

        assertEquals(0, node.unconfirmedAtClose());
        assertPeerHas("milk", "tea");
    }

    @Test
    void changesDuringTheWait_areRefused_alsoBesideANodeThatOnlyCloses() throws InterruptedException {
        GossipNode node = join(shop);
        blockPeer();
        shop.set("orders").add("tea");
        Thread stopping = begin(node::close);
        Thread closing = begin(shop::close);

        assertThrows(IllegalStateException.class, () -> shop.set("orders").add("rice"));
        assertThrows(
                IllegalStateException.class,
                () -> shop.update(tx -> tx.set("orders").add("rice")));

        release.complete(true);
        closing.join();
        stopping.join();
        assertEquals(0, node.unconfirmedAtClose());
        assertPeerHas("milk", "tea");
    }

    @Test
    void replicaWithoutAStorage_passesItsIdOn() {
        join(shop);
        ReplicaId id = shop.id();
        shop.close();
        assertNotEquals(id, shop.id());
    }

    @Test
    void replicaWithAStorage_keepsItsId() {
        InMemoryStorage storage = new InMemoryStorage();
        Replica stored = Replica.builder("stored").storage(storage).open();
        GossipNode node = join(stored);
        ReplicaId id = stored.id();

        stored.close();

        assertTrue(node.isClosed());
        try (Replica again = Replica.builder("stored").storage(storage).open()) {
            assertEquals(id, again.id());
        }
    }

    @Test
    void listenerThatClosesTheReplica_endsTheNode() {
        GossipNode node = join(shop);
        CompletableFuture<Long> unconfirmed = new CompletableFuture<>();
        shop.flag("closing time").onChange(_ -> {
            shop.set("orders").add("tea");
            shop.close();
            unconfirmed.complete(node.unconfirmedAtClose());
        });

        peer.replica().flag("closing time").enable();

        assertEquals(0, unconfirmed.join());
        assertPeerHas("milk", "tea");
    }

    @Test
    void closeInsideAnUpdate_isRefused_andLeavesTheNodeRunning() {
        GossipNode node = join(shop);
        assertThrows(IllegalStateException.class, () -> shop.update(_ -> shop.close()));
        assertFalse(node.isClosed());
    }

    @Test
    void stoppedReplica_endsItsNodeWithoutWaitingForThePeer() {
        GossipNode node = join(shop);
        assertThrows(
                OutOfMemoryError.class,
                () -> shop.document("report").update(_ -> {
                    throw new OutOfMemoryError("Java heap space");
                }));
        shop.close();
        assertTrue(node.isClosed());
    }
}
