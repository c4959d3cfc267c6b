// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.examples.broker.LocalBroker;

/** Measures the speed and size of shards on Kafka, on a broker that it starts in this process. */
public final class KafkaFigures {

    private static final int MANY_OBJECTS = 20_000_000;

    private KafkaFigures() {}

    /**
     * Measures throughput, latency, bytes in the log and the opening of a shard. Takes about two minutes.
     *
     * @param out takes the figures
     * @throws IOException if the broker's files cannot be written
     */
    public static void speed(PrintStream out) throws IOException {
        try (LocalBroker broker = new LocalBroker()) {
            new Throughput(broker).run(out);
            new Latency().run(broker, out);
            new Opening(broker).run(out);
        } catch (InterruptedException interruption) {
            throw interrupted();
        }
    }

    /**
     * Measures a {@code TopicReader} beside a plain consumer, and its heap. Takes about two minutes.
     *
     * @param out takes the figures
     * @throws IOException if the broker's files cannot be written, or the process that counts fails
     */
    public static void counting(PrintStream out) throws IOException {
        try (LocalBroker broker = new LocalBroker()) {
            run(out, Counting.class, broker.address());
        } catch (InterruptedException interruption) {
            throw interrupted();
        }
    }

    /**
     * Has a process with 512 MB of heap make 20 million objects, and another one read them all. Takes some minutes and 1 GB of disk.
     *
     * @param out takes the figures
     * @throws IOException if the broker's files cannot be written, or a process fails
     */
    public static void size(PrintStream out) throws IOException {
        try (LocalBroker broker = new LocalBroker()) {
            for (String work : List.of("fill", "visit")) {
                run(out, ManyObjects.class, broker.address(), "" + MANY_OBJECTS, work, "0", "" + ManyObjects.SHARDS);
            }
        } catch (InterruptedException interruption) {
            throw interrupted();
        }
    }

    /* A process of its own keeps the broker out of the measured heap. */
    private static void run(PrintStream out, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            process.getInputStream().transferTo(out);
            if (process.waitFor() != 0) {
                throw new IOException("the process ended with the exit code " + process.exitValue());
            }
        } finally {
            process.destroy();
        }
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the measurement was interrupted");
    }
}
