// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Measures the writes, delays and heap of spaces. */
public final class SpacesProbe {

    private static final Turns TURNS = new Turns(10, 15, Duration.ofMillis(130));
    private static final int SPACES = 2_000;
    private static final long BUDGET = 16_000_000;

    private SpacesProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws Exception {
        try (Postgres database = Postgres.ofEnvironment()) {
            Files.writeString(
                    Path.of(arguments[0]),
                    measure(database, TURNS, SPACES, BUDGET).toString());
        }
    }

    static JsonArray measure(Postgres database, Turns turns, int spaces, long budget) throws Exception {
        JsonArray entries = new Writes(database, turns).spread(spaces);
        entries.addAll(new Delays(database, turns).listener());
        entries.addAll(new Delays(database, turns).load(spaces));
        entries.addAll(new Heaps(database, budget).small());
        return entries;
    }
}
