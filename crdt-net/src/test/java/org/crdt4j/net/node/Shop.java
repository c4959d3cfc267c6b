// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedBoundedCounter;
import org.crdt4j.replica.TakeResult;

/**
 * A shop of three pods without disks, which uses only what the manual shows. Each day it gets exactly the stock that its customers will order,
 * and all pods are replaced while they sell. The clocks of the replicas skip the nights, and the timers of the nodes are shortened.
 */
final class Shop implements AutoCloseable {
    private static final Duration TIMEOUT = LiveNodes.TIMEOUT;
    private static final int PODS = 3;
    private static final int THREADS = 16;

    /** Half of the threads sell one item, and the others two. */
    private static final int ITEMS_OF_A_RUSH = 3 * THREADS / 2;

    /** The characters and the gaps of a read token, the bytes of a digest, and the bytes that the cluster sends for a confirmed write. */
    record Sizes(long token, int gaps, long digest, long confirmedWrite) {}

    private final Random random;
    private final InMemoryNetwork network;
    private final List<Pod> pods = new ArrayList<>();
    private final List<ReplicaId> killed = new ArrayList<>();
    private final AtomicLong day = new AtomicLong();
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong shipped = new AtomicLong();
    private long delivered;
    private int started;

    private final class Pod {
        final Replica replica = Replica.builder("pod-" + started++)
                .time(() -> Instant.now().plus(Duration.ofDays(day.get())))
                .open();
        final ReplicatedBoundedCounter stock = replica.boundedCounter("stock");
        final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        final List<Future<?>> requests = new ArrayList<>();
        final GossipNode node = GossipNode.builder(replica)
                .transport(network.transport())
                .seeds(pods.stream().map(pod -> pod.node.address().toString()).toList())
                .timers(LiveNodes.PATIENT.withProbe(Duration.ofMillis(100), Duration.ofHours(1)))
                .interval(Duration.ofMillis(100))
                .retireAfter(Duration.ofSeconds(1))
                .start();

        void rush() {
            for (int thread = 0; thread < THREADS; thread++) {
                int items = 1 + thread % 2;
                requests.add(threads.submit(() -> {
                    sell(items);
                    return null;
                }));
            }
        }

        private void sell(int items) throws InterruptedException {
            assertEquals(TakeResult.TAKEN, stock.take(items, TIMEOUT), () -> "day " + day + ": " + stock.rights());
            taken.addAndGet(items);
            node.confirm(1, TIMEOUT).join();
            shipped.addAndGet(items);
        }

        void finishRequests() throws Exception {
            for (Future<?> request : requests) {
                request.get();
            }
            requests.clear();
        }

        void kill() {
            node.links().cutAll();
            threads.shutdownNow();
            replica.close(); // the node reaches no peer, so it hands nothing over
        }
    }

    Shop(long seed) throws InterruptedException {
        random = new Random(seed);
        network = new InMemoryNetwork(new Random(seed));
        while (pods.size() < PODS) {
            start();
        }
    }

    /* One pod in two weeks writes at its start, and so cannot take over an identity. */
    private Pod start() throws InterruptedException {
        Pod pod = new Pod();
        pods.add(pod);
        if (started % 45 == 5) {
            pod.replica.counter("visits").increment();
        }
        assertTrue(pod.node.awaitData(TIMEOUT));
        return pod;
    }

    void runDay(boolean hasKill) throws Exception {
        day.incrementAndGet();
        Pod store = pods.get(random.nextInt(PODS));
        long delivery = 2L * PODS * ITEMS_OF_A_RUSH - store.stock.value();
        store.node
                .confirm(PODS - 1, TIMEOUT, () -> store.stock.increment(delivery))
                .join();
        delivered += delivery;
        pods.forEach(Pod::rush);
        if (hasKill) {
            kill(pods.remove(random.nextInt(PODS)));
            start();
        }
        for (Pod old : List.copyOf(pods)) {
            start().rush();
            old.finishRequests();
            old.threads.shutdown();
            old.node.leave();
            old.replica.close();
            pods.remove(old);
            assertEquals(0, old.node.unconfirmedAtClose());
        }
        for (Pod pod : pods) {
            pod.finishRequests();
        }
        checkBooks();
    }

    private void kill(Pod victim) throws InterruptedException {
        Pod office = pods.get(0);
        ReplicaId id = victim.node.members().stream()
                .filter(member -> member.name().equals(victim.replica.name()))
                .findFirst()
                .orElseThrow()
                .id();
        victim.kill();
        killed.add(victim.replica.id());
        assertTrue(victim.threads.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        await(() -> pods.stream()
                .flatMap(pod -> pod.node.members().stream())
                .noneMatch(member -> member.id().equals(id) && member.state().isPresent()));
        office.node
                .confirm(pods.size() - 1, TIMEOUT, () -> office.node.retire(id))
                .join(); // it gets no further rights
        office.node.catchUp(pods.size() - 1, TIMEOUT).join();
        office.replica.reclaimRights(id);
    }

    /* A sale of a killed pod that was not confirmed may or may not count. */
    private void checkBooks() throws InterruptedException {
        for (Pod pod : pods) {
            pod.node.catchUp(PODS - 1, TIMEOUT).join();
            long sold = delivered - pod.stock.value();
            assertTrue(shipped.get() <= sold && sold <= taken.get(), () -> sold + " sold, " + shipped + " shipped");
            shipped.set(sold);
            taken.set(sold);
            assertEquals(Map.of(), pod.stock.overdrafts());
            assertEquals(TakeResult.SOLD_OUT, pod.stock.take(pod.stock.value() + 1, TIMEOUT));
        }
    }

    /** Waits until the versions have only the running pods, and measures. */
    Sizes sizes() {
        await(() -> {
            pods.forEach(pod -> pod.replica
                    .counter("visits")
                    .increment()); // a pod that a busy machine has paused may count as gone
            Set<ReplicaId> running =
                    Set.copyOf(pods.stream().map(pod -> pod.replica.id()).toList());
            return pods.stream()
                    .allMatch(pod ->
                            running.equals(Set.copyOf(pod.replica.version().origins())));
        });
        Pod pod = pods.get(0);
        long[] writes = new long[41];
        for (int write = 0; write < writes.length; write++) {
            long before = bytesSent();
            pod.node
                    .confirm(
                            PODS - 1,
                            TIMEOUT,
                            () -> pod.replica.counter("visits").increment())
                    .join();
            writes[write] = bytesSent() - before;
        }
        Arrays.sort(writes); // some writes coincide with digests and pings
        ReadToken token = pod.replica.readToken();
        assertTrue(killed.containsAll(token.gaps().origins()), () -> "a pod that was not killed has a gap: " + token);
        return new Sizes(
                token.toText().length(), token.gaps().size(), pod.replica.digest().length, writes[writes.length / 4]);
    }

    private long bytesSent() {
        return pods.stream().mapToLong(pod -> pod.node.stats().bytesOut()).sum();
    }

    private void await(BooleanSupplier condition) {
        Pod pod = pods.get(0);
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() < end,
                    () -> "day " + day + ": " + pod.replica.version() + " " + pod.node.members());
            pod.node.awaitPeers(Integer.MAX_VALUE, Duration.ofMillis(10));
        }
    }

    @Override
    public void close() {
        pods.forEach(Pod::kill);
    }
}
