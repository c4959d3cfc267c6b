// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import com.google.gson.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.benchmarks.text.RecordedSession;

/** Measures the clients of spaces, and history. */
public final class ClientsProbe {

    private static final Sizes FULL = new Sizes(
            RecordedSession.KEYSTROKES,
            1_000,
            100_000,
            2_000,
            Duration.ofSeconds(5),
            new Turns(10, 15, Duration.ofMillis(100)));

    /**
     * How much is measured.
     *
     * @param keystrokes of the paper
     * @param spaces of a client that reconnects; a second one has ten times as many
     * @param entries of the map that a rule checks
     * @param clients of one server
     * @param period between two changes of each of those
     */
    record Sizes(int keystrokes, int spaces, int entries, int clients, Duration period, Turns turns) {}

    private ClientsProbe() {}

    /** Runs the program. Arguments: the file to write, then some of {@code paper}, {@code reconnect}, {@code relay}, {@code rule}, {@code refusals}, {@code crowd}. */
    public static void main(String[] arguments) throws Exception {
        List<String> workloads = List.of(arguments).subList(1, arguments.length);
        try (Postgres database = Postgres.ofEnvironment()) {
            Files.writeString(
                    Path.of(arguments[0]), measure(database, workloads, FULL).toString());
        }
    }

    static JsonArray measure(Postgres database, List<String> workloads, Sizes sizes) throws Exception {
        JsonArray entries = new JsonArray();
        for (String workload : workloads) {
            switch (workload) {
                case "paper" -> {
                    Paper paper = new Paper(sizes.keystrokes);
                    entries.addAll(paper.keystrokes());
                    entries.addAll(paper.history());
                }
                case "reconnect" -> {
                    entries.addAll(Reconnecting.measure(sizes.spaces));
                    entries.addAll(Reconnecting.measure(10 * sizes.spaces));
                }
                case "relay" -> entries.addAll(new Delays(database, sizes.turns).clientToClient());
                case "rule" -> entries.addAll(RuleProbe.measure(sizes.entries, sizes.turns));
                case "refusals" -> {
                    Turns turns = new Turns(1, Math.min(3, sizes.turns.rounds()), Duration.ZERO);
                    entries.addAll(
                            RefusalsProbe.measure(Math.max(1, sizes.entries / 1_000), sizes.entries / 10, turns));
                    entries.addAll(RefusalsProbe.measure(sizes.entries / 10, sizes.entries / 10, turns));
                }
                case "crowd" -> entries.addAll(Crowd.measure(database, sizes.clients, sizes.period));
                default -> throw new IllegalArgumentException("no workload " + workload);
            }
        }
        return entries;
    }
}
