// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import com.google.gson.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.jdbc.testing.PostgresCluster;

/** Measures the writes, delays and heap of spaces. */
public final class SpacesProbe {

    private static final Turns TURNS = new Turns(10, 15, Duration.ofMillis(130));
    private static final int SPACES = 2_000;
    private static final long BUDGET = 16_000_000;

    private SpacesProbe() {}

    /** Runs the program. Arguments: the file to write, then some of {@code writes}, {@code hot}, {@code standby}, {@code listener}, {@code load}, {@code heap}. */
    public static void main(String[] arguments) throws Exception {
        List<String> workloads = List.of(arguments).subList(1, arguments.length);
        try (Postgres database = Postgres.ofEnvironment()) {
            Files.writeString(
                    Path.of(arguments[0]),
                    measure(database, workloads, TURNS, SPACES, BUDGET).toString());
        }
    }

    static JsonArray measure(Postgres database, List<String> workloads, Turns turns, int spaces, long budget)
            throws Exception {
        JsonArray entries = new JsonArray();
        for (String workload : workloads) {
            switch (workload) {
                case "writes" -> entries.addAll(new Writes(database, turns).spread(spaces));
                case "hot" -> entries.addAll(new Writes(database, turns).hot());
                case "standby" -> {
                    if (PostgresCluster.isInstalled()) { // with only a URL, there is no server to add a standby to
                        entries.addAll(DistantStandby.measure(turns));
                    }
                }
                case "listener" -> entries.addAll(new Delays(database, turns).listener());
                case "load" -> entries.addAll(new Delays(database, turns).load(spaces));
                case "heap" -> {
                    Heaps heaps = new Heaps(database, budget);
                    entries.addAll(heaps.small());
                    entries.addAll(heaps.counters());
                    entries.addAll(heaps.texts());
                }
                default -> throw new IllegalArgumentException("no workload " + workload);
            }
        }
        return entries;
    }
}
