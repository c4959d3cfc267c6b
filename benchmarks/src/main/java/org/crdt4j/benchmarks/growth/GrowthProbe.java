// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.growth;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/**
 * Fails if a bulk job takes more time for each element as it grows. It finds the work that neither allocates nor compares keys, which the
 * tests of costs cannot count. An argument selects scenarios by a regular expression.
 *
 * <p>A quadratic job takes up to 32 times as long for each element at the large size. A logarithm and the processor's caches explain
 * up to 4 times, and the limit is 8 times. The clock is the processor time of the Java threads, without compiler and garbage collector, so
 * the machine need not be idle.
 */
public final class GrowthProbe {

    static final int FACTOR = 32;

    private static final int LIMIT = 8;
    private static final int ATTEMPTS = 3;

    /* A shorter job is not judged, because the work of other threads may outweigh it. */
    private static final long MIN_NANOS = 100_000_000;

    /* The logging system holds a logger only weakly, and would lose its level. */
    private static final Logger LIBRARY = Logger.getLogger("org.crdt4j");

    private GrowthProbe() {}

    /** The nanoseconds of one job at both sizes. */
    record Row(String job, int size, long small, long large) {

        double growth() {
            return (double) large / FACTOR / Math.max(1, small);
        }

        boolean grows() {
            return large >= MIN_NANOS && growth() > LIMIT;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%-5s %-66s %,9.0f ns at %,6d %,9.0f ns at %,7d %5.1f times",
                    grows() ? "GROWS" : "ok",
                    job,
                    (double) small / size,
                    size,
                    (double) large / size / FACTOR,
                    size * FACTOR,
                    growth());
        }
    }

    /** Prints the time for each element of each job, and exits with 1 if one grows or no scenario is selected. */
    public static void main(String[] arguments) throws Exception {
        runAndExit(CoreJobs.all(), arguments);
    }

    /** Does the work of {@link #main} for other scenarios. */
    public static void runAndExit(List<Scenario> all, String[] arguments) throws Exception {
        LIBRARY.setLevel(Level.SEVERE);
        Pattern selected = Pattern.compile(arguments.length == 0 ? "" : arguments[0]);
        List<Scenario> scenarios = all.stream()
                .filter(scenario -> selected.matcher(scenario.name()).find())
                .toList();
        LongSupplier clock = timeOfAllThreads();
        List<Row> rows = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            List<Row> measured = measure(scenario, clock);
            measured.forEach(System.out::println);
            rows.addAll(measured);
        }
        long growing = rows.stream().filter(Row::grows).count();
        System.out.println(growing + " of " + rows.size() + " jobs take more time for each element as they grow");
        System.exit(growing == 0 && !rows.isEmpty() ? 0 : 1);
    }

    /** Returns a row for each job. A job counts as growing only if it does so in each attempt. */
    static List<Row> measure(Scenario scenario, LongSupplier clock) throws Exception {
        run(scenario, scenario.size(), clock);
        List<Row> rows = attempt(scenario, clock);
        for (int made = 1; made < ATTEMPTS && rows.stream().anyMatch(Row::grows); made++) {
            List<Row> again = attempt(scenario, clock);
            for (int index = 0; index < rows.size(); index++) {
                if (again.get(index).growth() < rows.get(index).growth()) {
                    rows.set(index, again.get(index));
                }
            }
        }
        return rows;
    }

    /* The large trial comes first, so that the small one runs compiled code too. */
    private static List<Row> attempt(Scenario scenario, LongSupplier clock) throws Exception {
        Map<String, Long> large = run(scenario, scenario.size() * FACTOR, clock);
        Map<String, Long> small = run(scenario, scenario.size(), clock);
        List<Row> rows = new ArrayList<>();
        large.forEach((job, nanos) -> rows.add(
                new Row(scenario.name() + ": " + job, scenario.size(), Objects.requireNonNull(small.get(job)), nanos)));
        return rows;
    }

    private static Map<String, Long> run(Scenario scenario, int size, LongSupplier clock) throws Exception {
        Trial trial = new Trial(size, clock);
        scenario.jobs().run(trial);
        return trial.times();
    }

    /* A thread that has ended keeps the time that it had at the last reading. */
    private static LongSupplier timeOfAllThreads() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<Long, Long> byThread = new HashMap<>();
        return () -> {
            for (long thread : threads.getAllThreadIds()) {
                byThread.merge(thread, Math.max(0, threads.getThreadCpuTime(thread)), Math::max);
            }
            return byThread.values().stream().mapToLong(Long::longValue).sum();
        };
    }
}
