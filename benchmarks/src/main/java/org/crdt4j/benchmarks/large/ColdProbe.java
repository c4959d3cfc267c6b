// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.large;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.benchmarks.large.Data.Profile;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/** Counts the classes that a new JVM loads for its first use of the library, including those of the JDK. */
public final class ColdProbe {

    private ColdProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Files.writeString(Path.of(arguments[0]), measure().toString());
    }

    static JsonArray measure() throws IOException, InterruptedException {
        JsonArray entries = new JsonArray();
        for (String use : List.of("floor", "counter", "record", "node")) {
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            Process jvm = new ProcessBuilder(
                            java,
                            "-Xlog:class+load",
                            "-cp",
                            System.getProperty("java.class.path"),
                            FirstUse.class.getName(),
                            use)
                    .redirectErrorStream(true)
                    .start();
            long classes = jvm.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains("[class,load]"))
                    .count();
            if (jvm.waitFor() != 0) {
                throw new IOException("the first use of a " + use + " has failed");
            }
            entries.add(Results.count("cold-" + use, 0, Cell.OURS, classes));
        }
        return entries;
    }

    /** The program of the new JVM. */
    static final class FirstUse {

        private FirstUse() {}

        static void main(String[] arguments) {
            switch (arguments[0]) {
                case "counter" ->
                    Replica.builder("cold").open().counter("visits").increment();
                case "record" ->
                    Replica.builder("cold")
                            .open()
                            .record("user", Profile.class)
                            .create(new Profile("Ann", "Galway", 3, Set.of("new")));
                case "node" -> joinAndWrite();
                default -> new AtomicLong().incrementAndGet();
            }
        }

        private static void joinAndWrite() {
            Duration patience = Duration.ofMinutes(1);
            try (Replica near = Replica.builder("near").open();
                    Replica far = Replica.builder("far").open();
                    GossipNode first =
                            GossipNode.builder(near).cluster("cold-start").start();
                    GossipNode second = GossipNode.builder(far)
                            .cluster("cold-start")
                            .seeds(first.address().toString())
                            .start()) {
                second.confirm(1, patience, () -> far.counter("visits").increment())
                        .join();
            }
        }
    }
}
