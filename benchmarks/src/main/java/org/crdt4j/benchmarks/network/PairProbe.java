// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;

/** W11: measures two nodes on loopback sockets, unprotected, with a shared secret and with TLS, in turns with a plain socket. */
public final class PairProbe {

    private static final int ROUNDS = 2;
    private static final int UPDATES = 1_000_000;
    private static final int UPDATES_A_SECOND = 1_000;
    private static final int SECONDS = 5;

    private PairProbe() {}

    /** Runs the program. Arguments: the file to write, and optionally {@code brief} for a short run without encryption. */
    public static void main(String[] arguments) throws IOException {
        JsonArray entries = arguments.length > 1
                ? measure(List.of(Protection.PLAIN), 1, UPDATES / 2, UPDATES_A_SECOND)
                : measure(ROUNDS, UPDATES, UPDATES_A_SECOND * SECONDS);
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(entries));
    }

    /**
     * Measures all pairs.
     *
     * @param rounds the number of rounds
     * @param fast updates per round at full speed
     * @param paced updates per round at a fixed rate
     */
    static JsonArray measure(int rounds, int fast, int paced) throws IOException {
        return measure(List.of(Protection.values()), rounds, fast, paced);
    }

    private static JsonArray measure(List<Protection> protections, int rounds, int fast, int paced) throws IOException {
        Map<String, PairMeter> meters = new LinkedHashMap<>();
        JsonArray entries = new JsonArray();
        try {
            for (Protection protection : protections) {
                PairMeter meter = new PairMeter(OurPair.of(protection));
                meters.put(protection.name(), meter);
                meter.hurry(fast);
            }
            double bytes = meters.get(Protection.PLAIN.name()).bytesAnUpdate();
            meters.put("FLOOR", new PairMeter(RawPair.of((int) Math.round(bytes))));
            for (int round = 0; round < rounds; round++) {
                for (PairMeter meter : meters.values()) {
                    meter.hurry(fast);
                    meter.pace(paced, UPDATES_A_SECOND);
                }
            }
            meters.forEach((contender, meter) -> add(entries, contender, meter));
        } finally {
            for (PairMeter meter : meters.values()) {
                meter.close();
            }
        }
        return entries;
    }

    private static void add(JsonArray entries, String contender, PairMeter meter) {
        entries.add(Results.count(Measure.PAIR_RATE, 0, contender, meter.rate()));
        entries.add(Results.entry(Measure.PAIR_BYTES, 0, contender, Math.round(meter.bytesAnUpdate())));
        entries.add(Results.time(Measure.PAIR_MEDIAN, 0, contender, meter.percentile(50)));
        entries.add(Results.time(Measure.PAIR_P99, 0, contender, meter.percentile(99)));
        entries.add(Results.time(Measure.PAIR_P999, 0, contender, meter.percentile(99.9)));
    }
}
