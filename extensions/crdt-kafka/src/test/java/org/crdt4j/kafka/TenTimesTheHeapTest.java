// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.crdt4j.kafka.program.SmallPod;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with default limits writes and reads ten times more data than its heap holds. */
@Tag("long")
final class TenTimesTheHeapTest {

    private static final long HEAP = 64 << 20;

    private final String name = SharedBroker.name();

    @TempDir
    Path folder;

    @Test
    void countersSetsMapsAndRecords_areWrittenAndRead() throws Exception {
        run("write");
        run("read");
        long all = heapOfFourShards() * KafkaObjectsBuilder.DEFAULT_SHARDS / 4;
        assertTrue(all >= 10 * HEAP, "all shards take only " + all + " bytes");
    }

    /* The used heap of a process would also count the records and states that its background threads hold at that moment. */
    private long heapOfFourShards() {
        try (KafkaObjects objects = SharedBroker.builder(name).openBytes(HEAP).open()) {
            SmallPod.readSample(objects);
            return objects.engine().shards.all().stream()
                    .mapToLong(shard ->
                            ReplicaHost.of(shard.replica).housekeeping().heap())
                    .sum();
        }
    }

    /* The limit is for one shard, since a busy machine can take very long for all. */
    private static void awaitEnd(Process pod, Path output) throws Exception {
        long before = 0;
        while (!pod.waitFor(10, TimeUnit.MINUTES)) {
            String printed = Files.readString(output);
            long done = printed.lines()
                    .filter(line -> line.startsWith(SmallPod.DONE))
                    .count();
            assertTrue(done > before, "the pod makes no progress:\n" + printed);
            before = done;
        }
    }

    private void run(String task) throws Exception {
        Path output = folder.resolve(task);
        Process pod = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + HEAP,
                        "-XX:+UseSerialGC",
                        "-XX:MarkSweepDeadRatio=0", // or garbage that a collection leaves would take heap
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path")
                                + File.pathSeparator
                                + System.getProperty("jdk.module.path", ""),
                        SmallPod.class.getName(),
                        SharedBroker.BROKER.address(),
                        name,
                        task)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            awaitEnd(pod, output);
            String printed = Files.readString(output);
            assertEquals(0, pod.exitValue(), printed);
            System.out.print(task + ": " + printed);
        } finally {
            pod.destroyForcibly();
        }
    }
}
