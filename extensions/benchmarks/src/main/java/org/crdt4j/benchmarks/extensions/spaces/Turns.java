// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.crdt4j.benchmarks.report.Results;

/**
 * Times ours and the floor in short turns, and keeps the round with the median ratio: the speed of commits drifts, but neighbours drift
 * alike.
 *
 * @param warmups rounds that do not count
 * @param rounds rounds that count
 * @param length the time of a turn
 */
record Turns(int warmups, int rounds, Duration length) {

    /** One contender. */
    interface Turn {

        /** Works until a {@link System#nanoTime}, and returns the nanoseconds of an operation. */
        double until(long end) throws Exception;
    }

    /** An operation that measures itself. */
    interface Sample {

        long nanoseconds() throws Exception;
    }

    record Round(double ours, double floor) {}

    JsonArray compare(String measure, int size, Turn ours, Turn floor) throws Exception {
        List<Round> all = new ArrayList<>();
        for (int round = 0; round < warmups + rounds; round++) {
            all.add(new Round(take(ours), take(floor)));
        }
        return entries(measure, size, all.subList(warmups, all.size()));
    }

    private double take(Turn turn) throws Exception {
        return turn.until(System.nanoTime() + length.toNanos());
    }

    static JsonArray entries(String measure, int size, List<Round> rounds) {
        Round median = rounds.stream()
                .sorted(Comparator.comparingDouble(round -> round.ours / round.floor))
                .toList()
                .get(rounds.size() / 2);
        JsonArray entries = new JsonArray();
        entries.add(Results.time(measure, size, "OURS", Math.round(median.ours)));
        entries.add(Results.time(measure, size, "FLOOR", Math.round(median.floor)));
        return entries;
    }

    /** Returns a turn that gives the median of its samples. */
    static Turn median(Sample sample) {
        return end -> {
            List<Long> samples = new ArrayList<>();
            do {
                samples.add(sample.nanoseconds());
            } while (System.nanoTime() - end < 0);
            samples.sort(null);
            return samples.get(samples.size() / 2);
        };
    }

    /** Runs workers at once, each of which returns its number of operations. Returns the nanoseconds of one. */
    static double together(List<Callable<Integer>> workers) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(workers.size());
        try {
            long start = System.nanoTime();
            long operations = 0;
            for (Future<Integer> done : threads.invokeAll(workers)) {
                operations += done.get();
            }
            return (System.nanoTime() - start) / (double) operations;
        } finally {
            threads.shutdown();
        }
    }
}
