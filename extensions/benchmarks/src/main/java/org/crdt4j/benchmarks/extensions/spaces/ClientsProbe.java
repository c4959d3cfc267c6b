// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.crdt4j.benchmarks.text.RecordedSession;

/** Measures the clients of spaces, and history. */
public final class ClientsProbe {

    private static final Sizes FULL = new Sizes(
            RecordedSession.KEYSTROKES, 1_000, 2_000, Duration.ofSeconds(5), new Turns(10, 15, Duration.ofMillis(100)));

    /**
     * How much is measured.
     *
     * @param keystrokes of the paper
     * @param spaces of a client that reconnects; a second one has ten times as many
     * @param clients of one server
     * @param period between two changes of each of those
     */
    record Sizes(int keystrokes, int spaces, int clients, Duration period, Turns turns) {}

    private ClientsProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws Exception {
        try (Postgres database = Postgres.ofEnvironment()) {
            Files.writeString(Path.of(arguments[0]), measure(database, FULL).toString());
        }
    }

    static JsonArray measure(Postgres database, Sizes sizes) throws Exception {
        Paper paper = new Paper(sizes.keystrokes);
        JsonArray entries = paper.keystrokes();
        entries.addAll(paper.history());
        entries.addAll(Reconnecting.measure(sizes.spaces));
        entries.addAll(Reconnecting.measure(10 * sizes.spaces));
        entries.addAll(new Delays(database, sizes.turns).clientToClient());
        entries.addAll(Crowd.measure(database, sizes.clients, sizes.period));
        return entries;
    }
}
