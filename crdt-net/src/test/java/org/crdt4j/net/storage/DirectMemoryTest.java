// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A service in a process that has a tenth of the direct memory which images made by buildpacks allow. */
@Tag("slow")
@Timeout(300)
final class DirectMemoryTest {

    private static final int THREADS = 40;

    static final class Service {
        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            try (Replica replica = open(directory);
                    GossipNode node =
                            GossipNode.builder(replica).listen("127.0.0.1", 0).start();
                    Replica peer = Replica.builder("us").open();
                    GossipNode other = GossipNode.builder(peer)
                            .listen("127.0.0.1", 0)
                            .seeds(node.address().toString())
                            .start()) {
                assertTrue(other.awaitCatchUp(Duration.ofMinutes(2)));
                ExecutorService requests = Executors.newFixedThreadPool(THREADS); // it starts a thread for each request
                try {
                    for (int request = 0; request < THREADS; request++) {
                        int key = request;
                        requests.submit(() -> replica.update(tx -> {
                                    tx.map("photos").put(key, noise(key));
                                    tx.counter("uploads").increment();
                                }))
                                .get();
                    }
                } finally {
                    requests.shutdown();
                }
                assertTrue(peer.await(replica.version(), Duration.ofMinutes(2)));
            }
            try (Replica reopened = open(directory);
                    Replica restored = Replica.builder("restored").open()) {
                reopened.exportTo(directory.resolve("backup"));
                restored.importFrom(directory.resolve("backup"));
                assertEquals(THREADS, restored.map("photos").size());
            }
        }

        private static Replica open(Path directory) {
            return Replica.builder("eu")
                    .storage(DurableStorage.open(directory.resolve("data")))
                    .open();
        }

        private static String noise(int seed) {
            byte[] bytes = new byte[60_000];
            new Random(seed).nextBytes(bytes);
            return Base64.getEncoder().encodeToString(bytes);
        }
    }

    @Test
    void manyThreadsAndLargeMessages_needLittleDirectMemory(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process service = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxDirectMemorySize=1M",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Service.class.getName(),
                        directory.toString())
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
