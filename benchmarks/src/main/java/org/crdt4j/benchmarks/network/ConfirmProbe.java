// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;

/** Measures writes that one of two peers has confirmed, in turns with those of Pekko and with bare round trips. */
public final class ConfirmProbe {
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final int WARM_UP_ROUNDS = 6;
    private static final int ROUNDS = 3;

    /** The figures of one contender. */
    private static final class Meter {
        private final String contender;
        private final ConfirmedWrites nodes;
        private final Histogram times = new Histogram(3);
        private long bestRate;

        Meter(String contender, ConfirmedWrites nodes) {
            this.contender = contender;
            this.nodes = nodes;
        }

        void round(Duration turn) {
            long start = System.nanoTime();
            List<CompletableFuture<Histogram>> writers = IntStream.range(0, ConfirmedWrites.WRITERS)
                    .mapToObj(writer -> CompletableFuture.supplyAsync(
                            () -> writeUntil(writer, start + turn.toNanos()), task -> new Thread(task).start()))
                    .toList();
            long writes = writers.stream()
                    .mapToLong(writer -> writer.join().getTotalCount())
                    .sum();
            bestRate = Math.max(bestRate, Math.round(writes * 1e9 / (System.nanoTime() - start)));
            times.add(writeUntil(0, System.nanoTime() + turn.toNanos() / 2));
        }

        private Histogram writeUntil(int writer, long end) {
            Histogram taken = new Histogram(3);
            long now = System.nanoTime();
            do {
                long start = now;
                try {
                    nodes.write(writer);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                now = System.nanoTime();
                taken.recordValue(now - start);
            } while (now - end < 0);
            return taken;
        }
    }

    private ConfirmProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(TURN)));
    }

    static JsonArray measure(Duration turn) throws IOException {
        JsonArray entries = new JsonArray();
        try (ConfirmedWrites ours = new OurConfirmedWrites();
                ConfirmedWrites pekko = new PekkoConfirmedWrites();
                ConfirmedWrites bare = new BareRoundTrips()) {
            List<Meter> meters = List.of(new Meter("OURS", ours), new Meter("PEKKO", pekko), new Meter("FLOOR", bare));
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                for (Meter meter : meters) {
                    if (round == 0) {
                        meter.times.reset();
                    }
                    meter.round(turn);
                }
            }
            for (Meter meter : meters) {
                entries.add(Results.time(
                        Measure.CONFIRMED_MEDIAN, 0, meter.contender, meter.times.getValueAtPercentile(50)));
                entries.add(Results.count(Measure.CONFIRMED_RATE, 0, meter.contender, meter.bestRate));
            }
        }
        return entries;
    }
}
