// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.failures.ReopeningLaw;
import org.crdt4j.failures.StoredReplica;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the {@link ReopeningLaw} with the default limits and real sizes, with and without a node. Each case has a JVM with a limited heap. */
@Tag("long")
@Timeout(1_200)
final class RealSizesTest {

    /** The bytes that the manual allows a directory beyond five times its data. */
    static final long ALLOWANCE = 10 << 20;

    /** What a service writes between the calls of the law: values of some size under some keys, in batches. */
    enum Load {
        /** The failures of the law alone, and at the end an update for which the heap is really too small. */
        FAILURES(96, 10, 10, 1),
        /** A map of 6 MB is refreshed in batches. */
        BATCHES(128, 30_000, 200, 2_000),
        /** A map of 70 MB is stored in pieces, and is written during its snapshots. */
        LARGE_OBJECT(640, 1_400, 50_000, 20);

        final int heapMegabytes;
        final int keys;
        final int valueBytes;
        final int batch;

        Load(int heapMegabytes, int keys, int valueBytes, int batch) {
            this.heapMegabytes = heapMegabytes;
            this.keys = keys;
            this.valueBytes = valueBytes;
            this.batch = batch;
        }
    }

    static final class Service extends StoredReplica {

        private final Path directory;
        private final Load load;
        private final GossipNode nodeOfPeer;
        private GossipNode node;
        private int writes;

        Service(Path directory, Load load, boolean hasNode) {
            super(
                    () -> Replica.builder("eu")
                            .codec(ReopeningLaw.CODEC)
                            .storage(DurableStorage.open(directory))
                            .open(),
                    Replica.builder("us").codec(ReopeningLaw.CODEC).open());
            this.directory = directory;
            this.load = load;
            nodeOfPeer =
                    hasNode ? GossipNode.builder(peer).listen("127.0.0.1", 0).start() : null;
            startNode();
        }

        /* The load first runs without failures, whose restarts would keep a snapshot from ever lasting long. */
        public static void main(String[] arguments) {
            try {
                Service service = new Service(
                        Path.of(arguments[0]), Load.valueOf(arguments[1]), Boolean.parseBoolean(arguments[2]));
                IntStream.range(0, 150).forEach(batch -> service.afterCall());
                service.writeDuringASnapshot();
                service.reopen();
                ReopeningLaw.check(service, Long.parseLong(arguments[3]), 2, service.load == Load.FAILURES ? 200 : 60);
                if (service.load == Load.FAILURES) {
                    service.writeMoreThanTheHeapAllows();
                }
                service.assertLoadAt(service.peer());
            } catch (Throwable failure) {
                failure.printStackTrace();
                System.exit(1);
            }
            System.exit(0);
        }

        private void startNode() {
            if (nodeOfPeer != null) {
                node = GossipNode.builder(replica)
                        .listen("127.0.0.1", 0)
                        .seeds(nodeOfPeer.address().toString())
                        .start();
            }
        }

        private String valueOf(int write) {
            return write + "x".repeat(load.valueBytes);
        }

        private void write(int count) {
            Map<Integer, String> batch = new HashMap<>();
            for (int row = 0; row < count; row++, writes++) {
                batch.put(writes % load.keys, valueOf(writes));
            }
            replica.map("load").putAll(batch);
            long size = SnapshotProgressTest.sizeOf(directory);
            long data = (long) Math.min(writes, load.keys) * load.valueBytes;
            assertTrue(size <= 5 * data + ALLOWANCE, () -> size + " bytes on the disk for " + data + " of data");
        }

        @Override
        public void afterCall() {
            write(load.batch);
        }

        private void writeDuringASnapshot() {
            CompletableFuture<Void> snapshot = CompletableFuture.runAsync(replica::checkpoint);
            for (int write = 0; write < 1_000 && !snapshot.isDone(); write++) {
                write(1);
            }
            snapshot.join();
        }

        /* The values are one string in the heap, but not in a message. */
        private void writeMoreThanTheHeapAllows() {
            Map<Integer, String> upload = new HashMap<>();
            String page = "x".repeat(500_000);
            IntStream.range(0, 120).forEach(key -> upload.put(key, page));
            assertThrows(
                    LimitExceededException.class, () -> replica.map("upload").putAll(upload));
            assertFalse(recover(), "the replica has stopped");
            afterCall();
            reopen();
            assertEquals(0, replica.map("upload").size());
        }

        private void assertLoadAt(Replica holder) {
            for (int write = Math.max(0, writes - load.keys); write < writes; write++) {
                assertEquals(Optional.of(valueOf(write)), holder.map("load").get(write % load.keys));
            }
        }

        @Override
        public void reopen() {
            if (node != null) {
                node.close();
                node = null;
            }
            super.reopen();
            assertLoadAt(replica);
            startNode();
        }

        @Override
        public Runnable changeAtPeer(Consumer<ReplicaObjects> change) {
            return node == null ? super.changeAtPeer(change) : null;
        }

        @Override
        public Replica peer() {
            if (node == null) {
                return super.peer();
            }
            assertTrue(peer.awaitAsync(replica.version(), Duration.ofMinutes(5)).join());
            return peer;
        }
    }

    @ParameterizedTest(name = "{0}, with a node: {1}")
    @CsvSource({
        "FAILURES,false",
        "FAILURES,true",
        "BATCHES,false",
        "BATCHES,true",
        "LARGE_OBJECT,false",
        "LARGE_OBJECT,true"
    })
    void service_opensAgainInItsHeap(Load load, boolean hasNode, @TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process service = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + load.heapMegabytes + "m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Service.class.getName(),
                        directory.resolve("data").toString(),
                        load.name(),
                        String.valueOf(hasNode),
                        System.getProperty("crdt4j.seed", "1"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int status = service.waitFor();
            assertEquals(0, status, Files.readString(log));
        } finally {
            service.destroyForcibly();
        }
    }
}
