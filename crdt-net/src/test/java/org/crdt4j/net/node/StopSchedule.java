// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/**
 * A random deployment in which nodes write and stop in order, and never return. Most have no storage. It checks five laws:
 *
 * <ul>
 *   <li>If one reachable node stays, every change that any node had when it stopped is there afterwards.
 *   <li>When a write is confirmed by some peers, so many other nodes have it.
 *   <li>When a node has caught up with some peers, it has all that so many other nodes had at the call.
 *   <li>The rights of a bounded counter stay usable, and none is used twice; see {@link Seats}.
 *   <li>Compaction waits for no node that has left.
 * </ul>
 */
final class StopSchedule {
    private static final Duration LIMIT = NodeTimers.standard().close();
    private static final Duration SETTLED = Duration.ofMinutes(2);

    enum Deployment {
        /** Each node is replaced by a new one, one after the other. Some stop during an outage. */
        ROLLING_UPDATE,
        /** Most nodes of a full mesh stop at about the same time. */
        SCALE_DOWN,
        /** The same in a cluster whose nodes keep only a few links. */
        ABOVE_THE_MESH,
        /** Each node reaches only its neighbours, and all but one stop at once. */
        CHAIN,
        /** Nodes start and stop within a few round trips of each other, so an heir often stops while it is being named. */
        CHURN,
        /** Nodes stop right after their start, or right after the start of the only node that stays. */
        SHORT_LIVES,
        /** All nodes stop at once, and one of them has a storage. */
        WHOLE_CLUSTER,
        /** The same, but the node with the storage stops just when the others have found their paths to it. */
        STORAGE_LAST
    }

    private final SplittableRandom random;
    private final Deployment deployment;
    private final boolean handsOver;
    private final SimulatedCluster<Participant.Real> cluster;
    private final List<SimulatedNode<Participant.Real>> running = new ArrayList<>();
    private final Set<String> written = new TreeSet<>();
    private final Set<String> removed = new TreeSet<>();
    private final Seats seats = new Seats();

    /** The replicas that have stopped, and have kept their identities. */
    private final List<Replica> returning = new ArrayList<>();

    /** Whether all nodes are without a storage and stop with leave(), so that the nodes that stay must get all rights. */
    private final boolean allLeave;

    /** Whether the nodes retire unused identities at once, so that their successors adopt retired ones. */
    private final boolean retiresUnused;

    private long counted;

    /** The wall clock at the start, plus the time that it has skipped. */
    private Instant epoch = Instant.ofEpochMilli(1_700_000_000_000L);

    private StopSchedule(long seed, Deployment deployment, boolean handsOver) {
        random = new SplittableRandom(seed);
        this.deployment = deployment;
        this.handsOver = handsOver;
        retiresUnused = seed % 2 == 1;
        allLeave = random.nextBoolean();
        cluster = new SimulatedCluster<>(random.nextLong(), this::open);
        if (random.nextBoolean()) {
            cluster.limits = cluster.limits.withQueues(1 + random.nextInt(4), 1 << 10);
        }
        if (random.nextInt(3) == 0) {
            cluster.farthest = Duration.ofMillis(random.nextInt(deployment == Deployment.CHAIN ? 50 : 150));
            cluster.resent = random.nextBoolean() ? 0.01 : 0;
        }
        if (random.nextInt(3) == 0) { // about 100 kB a second on a short link
            cluster.faults = new Faults(0, 0, 0, 0, 100_000, 20_000_000, 1 << 10, 0, 0, Set.of());
        }
    }

    /**
     * Runs a schedule, and throws an {@link AssertionError} if it breaks a law.
     *
     * @param handsOver false if a node only sends its queue and its farewell
     */
    static void run(long seed, Deployment deployment, boolean handsOver) {
        new StopSchedule(seed, deployment, handsOver).run();
    }

    private Participant.Real open(int port) {
        ReplicaBuilder builder = Replica.builder("pod-" + port)
                .parts()
                .id(ReplicaId.of(port))
                .time(() -> epoch.plusMillis(cluster.now / 1_000_000))
                .ticker(() -> cluster.now)
                .random(random.split());
        boolean allStop = deployment == Deployment.WHOLE_CLUSTER || deployment == Deployment.STORAGE_LAST;
        if ((!allLeave && random.nextInt(6) == 0) || (allStop && port == 1)) {
            builder.storage(new SimulatedDisk(random.split()));
            if (random.nextBoolean()) { // after a restart, a replica first has to rule out a restored backup
                builder.open().close();
            }
        }
        return new Participant.Real(builder.open());
    }

    private void run() {
        start();
        for (int call = 0; call < 3; call++) {
            write(any());
            confirm(any());
            write(any());
            catchUp(any());
        }
        switch (deployment) {
            case ROLLING_UPDATE -> List.copyOf(running).forEach(this::replace);
            case SCALE_DOWN, ABOVE_THE_MESH -> stopAllBut(1 + random.nextInt(2), random.nextBoolean() ? 1 : 100);
            case CHURN -> churn();
            case SHORT_LIVES -> shortLives();
            case CHAIN -> stopAllBut(1, 1);
            case WHOLE_CLUSTER -> stopAllBut(0, 1);
            case STORAGE_LAST -> storageLast();
        }
        for (SimulatedNode<Participant.Real> node :
                running.isEmpty() ? cluster.nodes().subList(0, 1) : running) {
            for (long end = cluster.now + SETTLED.toNanos(); cluster.now < end && !hasEverything(node); ) {
                cluster.run(Duration.ofSeconds(1));
            }
            assertTrue(
                    hasEverything(node),
                    () -> "changes were lost: " + node.address + " has "
                            + keys(node).size() + " of " + written.size());
        }
        cluster.nodes().stream()
                .filter(node -> node.replica.isEphemeral())
                .forEach(node -> assertTrue(node.remaining == 0, node.address + " has reported a loss"));
        if (running.isEmpty()) {
            seats.check(List.of(cluster.nodes().get(0).replica.replica()), returning);
        } else {
            cluster.run(Duration.ofSeconds(30));
            if (allLeave) {
                checkCompaction(); // first, since a sale marks the identity whose rights it takes
            }
            seats.check(running.stream().map(node -> node.replica.replica()).toList(), returning);
        }
    }

    private void checkCompaction() {
        put(running.get(0).replica.replica(), 10);
        for (int step = 0; step < 12; step++) {
            cluster.run(Duration.ofSeconds(10));
            running.forEach(node -> node.replica.tick());
            epoch = epoch.plus(Duration.ofMinutes(10));
        }
        running.forEach(node -> assertEquals(
                Set.of(), node.replica.replica().compaction().waitsFor().keySet(), "compaction waits"));
    }

    private void start() {
        if (deployment == Deployment.CHAIN) {
            running.addAll(cluster.chain(3 + random.nextInt(4)));
            running.forEach(StopSchedule::passingOn);
        } else {
            boolean isLarge = deployment == Deployment.ABOVE_THE_MESH;
            int size = isLarge ? 16 + random.nextInt(25) : 3 + random.nextInt(4);
            if (isLarge && size < 34) {
                cluster.limits = cluster.limits.withMembers(1000, 12);
            }
            for (int port = 1; port <= size; port++) {
                running.add(passingOn(cluster.add(port, 1)));
                cluster.run(Duration.ofMillis(50));
            }
        }
        cluster.run(Duration.ofSeconds(10));
    }

    private static SimulatedNode<Participant.Real> passingOn(SimulatedNode<Participant.Real> node) {
        node.listeners.add(new Successions(node.replica.replica()));
        return node;
    }

    private SimulatedNode<Participant.Real> any() {
        return running.get(random.nextInt(running.size()));
    }

    // --- the application

    private void write(SimulatedNode<Participant.Real> node) {
        Replica replica = node.replica.replica();
        seats.change(replica, random);
        switch (random.nextInt(6)) {
            case 0 -> put(replica, 20_000);
            case 1 -> IntStream.range(0, 30).forEach(each -> put(replica, 50));
            case 2 -> {
                replica.update(tx -> {
                    tx.counter("sold").increment();
                    tx.counter("stock").increment(-1);
                });
                counted++;
            }
            case 3 ->
                keys(node).stream().findFirst().ifPresent(key -> {
                    replica.<String, String>map("orders").remove(key);
                    written.remove(key);
                    removed.add(key);
                });
            default -> put(replica, 10);
        }
    }

    private String put(Replica replica, int length) {
        String key = "order " + (written.size() + removed.size());
        StringBuilder value = new StringBuilder();
        random.ints(length, '!', '~').forEach(value::appendCodePoint);
        replica.<String, String>map("orders").put(key, value.toString());
        written.add(key);
        return key;
    }

    private static Set<String> keys(SimulatedNode<Participant.Real> node) {
        return new TreeSet<>(
                node.replica.replica().<String, String>map("orders").snapshot().keySet());
    }

    private boolean hasEverything(SimulatedNode<Participant.Real> node) {
        Replica replica = node.replica.replica();
        return keys(node).equals(written)
                && replica.counter("sold").value() == counted
                && replica.counter("stock").value() == -counted;
    }

    private void confirm(SimulatedNode<Participant.Real> writer) {
        String key = put(writer.replica.replica(), random.nextInt(4) == 0 ? 20_000 : 10);
        int peers = await(writer, false);
        assertTrue(
                running.stream()
                                .filter(node -> node != writer && keys(node).contains(key))
                                .count()
                        >= peers,
                "a write was confirmed too early");
    }

    private void catchUp(SimulatedNode<Participant.Real> reader) {
        List<Set<String>> before = running.stream()
                .filter(node -> node != reader)
                .map(StopSchedule::keys)
                .toList();
        int peers = await(reader, true);
        Set<String> seen = keys(reader);
        seen.addAll(removed);
        assertTrue(before.stream().filter(seen::containsAll).count() >= peers, "a read has ended too early");
    }

    /* Waits for a random number of peers, and returns that number. */
    private int await(SimulatedNode<Participant.Real> node, boolean isRead) {
        int peers = deployment == Deployment.CHAIN ? 1 : 1 + random.nextInt(running.size() - 1);
        AtomicInteger reached = new AtomicInteger(-1);
        node.step(engine -> engine.receipts()
                .await(new PeerWaits.Request(isRead, peers, LIMIT.toNanos(), reached::set), cluster.now));
        cluster.runUntil(() -> reached.get() >= 0, SETTLED);
        assertEquals(peers, reached.get(), isRead ? "the peers of a read" : "the peers of a write");
        return peers;
    }

    // --- the operator

    private void addWithAllAsSeeds() {
        int[] seeds = running.stream().mapToInt(node -> node.address.port()).toArray();
        running.add(passingOn(cluster.add(cluster.nodes().size() + 1, seeds)));
    }

    private void replace(SimulatedNode<Participant.Real> old) {
        addWithAllAsSeeds();
        cluster.run(Duration.ofMillis(random.nextInt(1000)));
        write(any());
        if (random.nextInt(3) == 0) { // the outage may be long enough for all peers to count as dead
            Duration before = Duration.ofMillis(random.nextInt(10_000));
            cluster.run(Duration.ofSeconds(5));
            old.outage(before.plusMillis(random.nextInt(3000)));
            cluster.run(before);
        }
        stop(old);
        awaitStops();
    }

    private void churn() {
        int seed = 1000; // of equally near peers, the one with the smallest identity becomes the heir
        SimulatedNode<Participant.Real> stays = passingOn(cluster.add(seed, 1));
        for (int wave = 0; wave < 3; wave++) {
            for (int added = 0; added < 4; added++) {
                running.add(passingOn(cluster.add(cluster.nodes().size() + 1, seed)));
            }
            cluster.run(Duration.ofSeconds(3));
            while (running.size() > 1) {
                stop(running.get(0));
                cluster.run(Duration.ofMillis(random.nextInt(100)).plus(cluster.farthest));
            }
        }
        running.add(stays);
        awaitStops();
    }

    private void shortLives() {
        stopAllBut(2, 100);
        for (int job = 0; job < 6; job++) {
            var newcomer = passingOn(
                    cluster.add(cluster.nodes().size() + 1, any().address.port()));
            if (random.nextInt(3) == 0) {
                write(newcomer);
            }
            if (random.nextInt(3) == 0) {
                cluster.run(cluster.farthest.multipliedBy(random.nextInt(8)));
                stop(newcomer);
            } else {
                assertTrue(cluster.runUntil(newcomer.engine.peers().readiness()::hasData, SETTLED));
                int stops = List.of(running.size(), 1, 0).get(random.nextInt(3));
                IntStream.range(0, stops).forEach(each -> stop(any()));
                running.add(newcomer);
            }
            awaitStops();
        }
        addWithAllAsSeeds(); // a cluster needs a seed that runs, and all earlier ones may have left
    }

    private void storageLast() {
        var others = List.copyOf(running.subList(1, running.size()));
        others.get(0).bytesPerSecond = random.nextBoolean() ? 0 : 20_000; // the others wait for its answer
        others.forEach(this::stop);
        cluster.run(cluster.farthest.multipliedBy(random.nextInt(40)).dividedBy(10));
        stop(running.get(0));
        awaitStops();
    }

    private void stopAllBut(int staying, int longestPauseMillis) {
        while (running.size() > staying) {
            stop(any());
            cluster.run(Duration.ofMillis(random.nextInt(longestPauseMillis)));
        }
        awaitStops();
    }

    private void stop(SimulatedNode<Participant.Real> node) {
        running.remove(node);
        if (random.nextInt(4) > 0) { // a node that has never written may be given an identity while it stops
            write(node);
        }
        boolean forGood = allLeave || random.nextBoolean();
        // After close(), a replica keeps the rights that it has used, and those that were on their way to it.
        boolean keepsRights = seats.wereChangedBy(node.replica.replica()) || deployment == Deployment.SHORT_LIVES;
        if ((!forGood && keepsRights) || !node.replica.isEphemeral()) {
            returning.add(node.replica.replica());
        }
        if (handsOver) {
            node.stop(forGood);
        } else {
            node.sayFarewell(forGood);
        }
    }

    private void awaitStops() {
        List<SimulatedNode<Participant.Real>> stopping =
                cluster.nodes().stream().filter(node -> !running.contains(node)).toList();
        Duration beforeLimit = LIMIT.multipliedBy(8).dividedBy(10);
        assertTrue(
                cluster.runUntil(() -> stopping.stream().noneMatch(node -> node.up), beforeLimit),
                "a node waits for the limit");
        for (int review = 0; retiresUnused && review < 2; review++) { // the first review only notes the time
            running.forEach(node -> node.replica.retireUnused(Duration.ZERO));
        }
    }
}
