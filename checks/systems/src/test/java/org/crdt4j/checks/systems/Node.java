// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.crdt4j.causality.ClockWitness;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Storage;
import org.crdt4j.systems.Site;
import org.crdt4j.systems.Traffic;

/** A process with a directory, a gossip node and a clock that is off by some seconds. Its replica has the default settings. */
final class Node implements Site {

    static final List<String> NAMES = List.of("dublin", "madrid", "oslo");
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final int number;
    private final Path directory;
    private final InMemoryNetwork network;
    private final InstantSource rightClock;
    private final InstantSource clock;
    private final AtomicReference<Duration> error = new AtomicReference<>(Duration.ZERO);
    private final AtomicInteger divergences = new AtomicInteger();
    private Storage storage;
    private Replica replica;
    private GossipNode gossip;
    private Instant completeAsOf = Instant.EPOCH;

    /** The bytes of a replica in the heap, and of its directory after a checkpoint. The room for the journal is most of the directory. */
    record Size(long heap, long disk, long snapshot) {}

    Node(int number, Path directories, InMemoryNetwork network, AtomicReference<Instant> time) {
        this.number = number;
        this.directory = directories.resolve(NAMES.get(number));
        this.network = network;
        InstantSource right = InstantSource.offset(time::get, Duration.ofSeconds(25L * (number - 1)));
        AtomicReference<Duration> offset = error;
        this.rightClock = right;
        this.clock = () -> right.instant().plus(offset.get());
    }

    /* Nothing in the replica may refer to the test, or the ledger would count as its heap. */
    void start(long seed, List<Traffic> traffics) {
        InstantSource time = rightClock;
        AtomicInteger diverged = divergences;
        storage = DurableStorage.open(directory, Durability.PROCESS_CRASH);
        replica = Replica.builder(toString())
                .storage(replica == null ? storage : crashed(storage))
                .time(clock)
                .ticker(() -> time.millis() * 1_000_000)
                .random(new Random(seed))
                .open();
        replica.onDivergence(divergence -> diverged.incrementAndGet());
        traffics.forEach(traffic -> traffic.started(this));
        connect();
    }

    /* A kill within this JVM has to close the directory. After a real one the storage reports this, and the replica changes its incarnation. */
    private static Storage crashed(Storage storage) {
        return (Storage) Proxy.newProxyInstance(
                Storage.class.getClassLoader(),
                new Class<?>[] {Storage.class},
                (proxy, method, arguments) ->
                        method.getName().equals("mayHaveForgotten") ? true : method.invoke(storage, arguments));
    }

    private void connect() {
        completeAsOf = Instant.EPOCH;
        gossip = GossipNode.builder(replica)
                .transport(network.transport())
                .listen("127.0.0.1", number + 1)
                .seeds("127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3")
                .interval(Duration.ofMillis(100), Duration.ofMillis(200))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(50))
                .timers(NodeTimers.standard().withClose(Duration.ofMillis(1))) // a killed node waits for no peer
                .start();
    }

    void cutOff() {
        network.cutOff(gossip.address());
    }

    /** Ends the process without a word to its peers. It stays cut off. */
    void kill() {
        cutOff();
        replica.close();
    }

    boolean isRunning() {
        return !gossip.isClosed();
    }

    Replica replica() {
        return replica;
    }

    @Override
    public ReplicaObjects objects() {
        return replica;
    }

    @Override
    public void atomically(String name, Consumer<ReplicaObjects> changes) {
        replica.update(changes);
    }

    void setClockError(Duration newError) {
        error.set(newError);
    }

    @Override
    public Instant rightTime() {
        return rightClock.instant();
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public Instant completeAsOf() {
        return completeAsOf;
    }

    int divergences() {
        return divergences.get();
    }

    /** Asks up to which time the node has everything. That time has to advance exactly if all nodes can be reached. */
    void catchUp(boolean isWhole) {
        Instant expected = isWhole ? now() : completeAsOf;
        completeAsOf = gossip.completeAsOf(NAMES, isWhole ? PATIENCE : Duration.ofMillis(1));
        assertEquals(expected, completeAsOf);
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (isWhole && !knowsItsClock()) {
            assertTrue(System.nanoTime() < end, () -> this + " misjudges its clock");
            assertEquals(expected, gossip.completeAsOf(NAMES, PATIENCE));
        }
    }

    /* The time jumps by a step, so a report that is on its way then looks like that of a wrong clock until the next one has come. */
    private boolean knowsItsClock() {
        ClockWitness witness = HandleInternals.clockWitness(replica.object("clock", MultiValueRegister.type()));
        long minute = Duration.ofMinutes(1).toMillis();
        long now = now().toEpochMilli();
        return Math.abs(witness.error(minute) - error.get().toMillis()) < minute
                && witness.confirmed(now) > Math.min(now, rightTime().toEpochMilli()) - minute;
    }

    /* The replica stays open. A running gossip node would lead from it to the whole cluster. */
    Size measure() {
        gossip.close();
        replica.checkpoint();
        long heap = OwnHeap.of(replica, storage);
        Size size = new Size(heap, bytesOfFiles(""), bytesOfFiles("snapshot"));
        connect();
        return size;
    }

    private long bytesOfFiles(String prefix) {
        return Arrays.stream(directory.toFile().listFiles())
                .filter(file -> file.getName().startsWith(prefix))
                .mapToLong(File::length)
                .sum();
    }

    @Override
    public String toString() {
        return NAMES.get(number);
    }
}
