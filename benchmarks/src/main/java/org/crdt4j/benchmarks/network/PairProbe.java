// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;

/** Measures two nodes on loopback sockets without encryption, and then a bare socket with messages of the same size. */
public final class PairProbe {

    private static final int UPDATES = 500_000;
    private static final int UPDATES_A_SECOND = 1_000;

    private PairProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(
                Path.of(arguments[0]), measure(UPDATES, UPDATES_A_SECOND).toString());
    }

    /**
     * Measures both pairs.
     *
     * @param fast the updates of a round at full speed
     * @param paced the updates at a fixed rate
     */
    static JsonArray measure(int fast, int paced) throws IOException {
        JsonArray entries = new JsonArray();
        try (PairMeter ours = new PairMeter(OurPair::new)) {
            ours.hurry(fast);
            try (PairMeter bare = new PairMeter(RawPair.of((int) Math.round(ours.bytesAnUpdate())))) {
                for (PairMeter meter : List.of(ours, bare)) {
                    meter.hurry(fast);
                    meter.pace(paced, UPDATES_A_SECOND);
                }
                add(entries, "PLAIN", ours);
                add(entries, Cell.FLOOR, bare);
            }
        }
        return entries;
    }

    private static void add(JsonArray entries, String contender, PairMeter meter) {
        entries.add(Results.count("pair-rate", 0, contender, meter.rate()));
        entries.add(Results.entry("pair-bytes", 0, contender, Math.round(meter.bytesAnUpdate())));
        entries.add(Results.time("pair-p50", 0, contender, meter.percentile(50)));
        entries.add(Results.time("pair-p99", 0, contender, meter.percentile(99)));
    }
}
