// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.openjdk.jol.info.GraphLayout;

/** A process with a directory, a gossip node and a clock that is off by some seconds. Its replica has the default settings. */
final class Node {

    static final List<String> NAMES = List.of("dublin", "madrid", "oslo");
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final int number;
    private final Path directory;
    private final InMemoryNetwork network;
    private final InstantSource clock;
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
        this.clock = InstantSource.offset(time::get, Duration.ofSeconds(25L * (number - 1)));
    }

    /* Nothing in the replica may refer to the test, or the ledger would count as its heap. */
    void start(long seed) {
        InstantSource time = clock;
        AtomicInteger diverged = divergences;
        storage = DurableStorage.open(directory, Durability.PROCESS_CRASH);
        replica = Replica.builder(toString())
                .storage(replica == null ? storage : crashed(storage))
                .time(time)
                .ticker(() -> time.millis() * 1_000_000)
                .random(new Random(seed))
                .open();
        replica.onDivergence(divergence -> diverged.incrementAndGet());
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
                .start();
    }

    void cutOff() {
        network.cutOff(gossip.address());
    }

    /** Ends the process without a word to its peers. It stays cut off. */
    void kill() {
        cutOff();
        replica.close();
        gossip.close();
    }

    boolean isRunning() {
        return !gossip.isClosed();
    }

    Replica replica() {
        return replica;
    }

    Instant now() {
        return clock.instant();
    }

    Instant completeAsOf() {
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
    }

    /* The replica stays open. A running gossip node would lead from it to the whole cluster. */
    Size measure() {
        gossip.close();
        replica.checkpoint();
        long heap = GraphLayout.parseInstance(replica).totalSize()
                - GraphLayout.parseInstance(storage).totalSize();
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
