// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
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

    /* Returns whether a read on a virtual thread waits for data; the future gets what it has read. */
    private static boolean readWaits(GossipNode node, CompletableFuture<Optional<Object>> limit) {
        Thread reader = Thread.ofVirtual()
                .start(() -> limit.complete(node.replica().map("settings").get("limit")));
        Await.until("the read", () -> limit.isDone() || reader.getState() == Thread.State.TIMED_WAITING);
        return !limit.isDone();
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
    void silentSeed_delaysReadsOnlyAtFirst() {
        GossipNode node = startBesideASilentSeed(Storage.none());
        CompletableFuture<Optional<Object>> limit = new CompletableFuture<>();

        assertTrue(readWaits(node, limit));

        assertEquals(Optional.empty(), limit.join());
        assertFalse(node.hasData());
        assertFalse(readWaits(node, new CompletableFuture<>()));
    }

    @Test
    void interruption_failsTheCallWithoutAChange_andStaysSet() {
        Replica pod = Replica.builder("pod").open();
        replicas.add(pod);
        GossipNode node = LiveNodes.patient(pod)
                .cluster(cluster)
                .seeds("127.0.0.1:" + silent.getLocalPort())
                .nanoTime(() -> 0)
                .start();

        Thread.currentThread().interrupt();
        assertThrows(CancellationException.class, () -> pod.list("log").add("started"));
        assertTrue(Thread.interrupted());

        node.links().cutAll();
        assertEquals(Set.of(), pod.names());
    }

    @Test
    void initialSyncOfMoreThanFiveSeconds_isAwaited() {
        GossipNode hub = start(Storage.none());
        for (int order = 0; order < 200; order++) {
            hub.replica().register("order/" + order).assign("x".repeat(1_000));
        }
        hub.replica().map("settings").put("limit", 500);
        StallingDisk disk = new StallingDisk();
        AtomicLong skipped = new AtomicLong();
        replicas.add(Replica.builder("pod").storage(disk).open());
        GossipNode pod = LiveNodes.patient(replicas.getLast())
                .cluster(cluster)
                .seeds(hub.address().toString())
                .nanoTime(() -> System.nanoTime() + skipped.get())
                .start();
        CompletableFuture<Optional<Object>> limit = new CompletableFuture<>();
        try {
            disk.stalled.join();
            skipped.set(TimeUnit.SECONDS.toNanos(6));

            assertTrue(readWaits(pod, limit));
        } finally {
            disk.resumed.complete(true);
        }
        assertEquals(Optional.of(500), limit.join());
    }

    @Test
    void onlyNewData_prolongsTheWait() {
        AtomicLong now = new AtomicLong();
        FirstReads reads = new FirstReads(now::get);
        reads.note(FirstReads.State.ABSENT); // in this state, a call says without blocking whether the time is up
        for (int count = 1; count <= 100; count++) {
            reads.noteArrivals(count, now.get());
            now.addAndGet(TimeUnit.SECONDS.toNanos(29));
            assertFalse(reads.await());
        }

        reads.noteArrivals(100, now.get());
        now.addAndGet(TimeUnit.SECONDS.toNanos(1));
        reads.note(FirstReads.State.COMING);

        assertTrue(reads.await());
    }

    /** Keeps nothing, and stalls at the first order. */
    private static final class StallingDisk implements Storage {
        final CompletableFuture<Boolean> stalled = new CompletableFuture<>();
        final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

        @Override
        public void append(byte[] record) {
            if (record.length > 1_000) {
                stalled.complete(true);
                resumed.join();
            }
        }

        @Override
        public Optional<byte[]> loadSnapshot() {
            return Optional.empty();
        }

        @Override
        public List<byte[]> loadRecords() {
            return List.of();
        }

        @Override
        public void replaceBy(byte[] snapshot) {}

        @Override
        public void close() {}
    }
}
