// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first reads of a replica whose node has just started. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FirstReadsTest {
    private final String cluster = UUID.randomUUID().toString();
    private final List<Replica> replicas = new ArrayList<>();

    /* It accepts connections and never answers. */
    private final ServerSocket silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));

    FirstReadsTest() throws IOException {}

    @AfterEach
    void closeAll() throws IOException {
        silent.close();
        replicas.reversed().forEach(Replica::close);
    }

    private GossipNode start(Storage storage, String... seeds) {
        Replica replica =
                Replica.builder("pod-" + replicas.size()).storage(storage).open();
        replicas.add(replica);
        return LiveNodes.patient(replica).cluster(cluster).seeds(seeds).start();
    }

    private GossipNode startBesideASilentSeed(Storage storage) {
        return start(storage, "127.0.0.1:" + silent.getLocalPort());
    }

    /* Returns whether a read on a virtual thread waits for data; the future gets the flag of interruption with which it returns. */
    private static boolean readWaits(GossipNode node, CompletableFuture<Boolean> isInterrupted) {
        Thread reader = Thread.ofVirtual().start(() -> {
            Thread.currentThread().interrupt();
            node.replica().map("settings").get("limit");
            isInterrupted.complete(Thread.interrupted());
        });
        Await.until("the read", () -> isInterrupted.isDone() || reader.getState() == Thread.State.TIMED_WAITING);
        return !isInterrupted.isDone();
    }

    @Test
    void defaultOfANewPod_leavesTheSettingOfItsCluster() {
        GossipNode hub = start(Storage.none());
        hub.replica().map("settings").put("limit", 500);
        Replica pod = start(Storage.none(), hub.address().toString()).replica();

        if (!pod.map("settings").containsKey("limit")) {
            pod.map("settings").put("limit", 10);
        }

        assertEquals(Optional.of(500), pod.map("settings").get("limit"));
    }

    @Test
    void podWhoseSeedIsNewToo_waitsForTheDataThatThisSeedIsFetching() {
        GossipNode hub = start(Storage.none());
        hub.replica().map("settings").put("limit", 500);
        GossipNode seed = start(Storage.none(), hub.address().toString());

        Replica pod = start(Storage.none(), seed.address().toString()).replica();

        assertEquals(Optional.of(500), pod.map("settings").get("limit"));
    }

    @Test
    void nodeWithoutSeeds_andOneWithStoredData_readAtOnce() {
        Storage disk = new InMemoryStorage();
        GossipNode first = start(disk);
        assertFalse(readWaits(first, new CompletableFuture<>()));
        first.replica().map("settings").put("limit", 500);
        first.replica().close();

        assertFalse(readWaits(startBesideASilentSeed(disk), new CompletableFuture<>()));
    }

    @Test
    void cuttingAllLinks_endsTheWait() {
        GossipNode node = startBesideASilentSeed(Storage.none());

        node.links().cutAll();

        assertFalse(readWaits(node, new CompletableFuture<>()));
    }

    @Test
    void seedThatIsDown_delaysNoRead() throws IOException {
        silent.close();
        GossipNode node = startBesideASilentSeed(Storage.none());

        Await.until("a read that does not wait", () -> !readWaits(node, new CompletableFuture<>()));

        assertFalse(node.hasData());
    }

    @Test
    @Tag("slow")
    void silentSeed_delaysReadsOnlyAtFirst_andAnInterruptionStaysSet() {
        GossipNode node = startBesideASilentSeed(Storage.none());
        CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();

        assertTrue(readWaits(node, isInterrupted));

        assertTrue(isInterrupted.join());
        assertFalse(node.hasData());
        assertFalse(readWaits(node, new CompletableFuture<>()));
    }
}
