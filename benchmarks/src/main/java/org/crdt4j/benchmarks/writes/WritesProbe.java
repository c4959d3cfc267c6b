// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.support.WorkingDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Measures the processor time of a put at a steady rate, for all threads of two nodes together, in turns with the floor. Each turn has a new
 * pair, so all other threads of the process belong to the pair that is measured. The median of the turns counts.
 */
public final class WritesProbe {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int KEYS = 1_024;
    private static final int SINGLE_WRITES = 1_000;
    private static final int[] RATES = {SINGLE_WRITES, 5_000, 10_000};

    /**
     * How much is measured.
     *
     * @param warmUps the turns of each row that do not count
     * @param turns the turns of each row that count
     * @param turn the length of a turn
     * @param unpaced the writes at full speed before the first turn of a row, which make the JVM compile their code
     */
    record Extent(int warmUps, int turns, Duration turn, int unpaced) {}

    private enum Contender {
        OURS,
        FLOOR,
        PAUSING_FLOOR;

        MapPair connect(@Nullable Path directory) throws IOException {
            return switch (this) {
                case OURS -> new OurMapPair(directory);
                case FLOOR -> new BareMapPair(directory, Duration.ZERO);
                case PAUSING_FLOOR -> new BareMapPair(directory, Duration.ofMillis(1));
            };
        }
    }

    private record Row(String measure, int rate, Contender contender) {}

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<String> names = Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()).toString())
            .limit(KEYS)
            .toList();
    private final Map<String, String> expected = new HashMap<>();

    private WritesProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        JsonArray entries = measure(new Extent(2, 5, Duration.ofMillis(500), 20_000));
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(entries));
    }

    static JsonArray measure(Extent extent) throws IOException {
        WritesProbe probe = new WritesProbe();
        Map<Row, List<Long>> times = new LinkedHashMap<>();
        for (int turn = -extent.warmUps(); turn < extent.turns(); turn++) {
            for (Row row : rows()) {
                long time = probe.turn(row, extent.turn(), turn == -extent.warmUps() ? extent.unpaced() : 0);
                if (turn >= 0) {
                    times.computeIfAbsent(row, first -> new ArrayList<>()).add(time);
                }
            }
        }
        JsonArray entries = new JsonArray();
        times.forEach((row, turns) -> {
            long median = turns.stream().sorted().toList().get(turns.size() / 2);
            entries.add(Results.time(row.measure(), row.rate(), row.contender().name(), median));
        });
        return entries;
    }

    private static List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (String measure : List.of("write-cost", "write-cost-stored")) {
            for (int rate : RATES) {
                for (Contender contender : Contender.values()) {
                    if (contender != Contender.PAUSING_FLOOR || rate > SINGLE_WRITES) {
                        rows.add(new Row(measure, rate, contender));
                    }
                }
            }
        }
        return rows;
    }

    /* Returns the nanoseconds of processor time for one write. */
    private long turn(Row row, Duration length, int unpaced) throws IOException {
        try (WorkingDirectory directory = new WorkingDirectory("crdt-writes");
                MapPair pair = row.contender().connect(row.measure() == "write-cost" ? null : directory.path())) {
            for (int write = 0; write < KEYS + unpaced; write++) {
                String key = names.get(write % KEYS);
                pair.put(key, key);
                expected.put(key, key);
                if (write % 256 == 255) {
                    awaitArrival(pair);
                }
            }
            awaitArrival(pair);
            long writes = row.rate() * length.toMillis() / 1_000;
            Map<Long, Long> before = timesOfOtherThreads();
            long time = writeSteadily(pair, writes, TimeUnit.SECONDS.toNanos(1) / row.rate());
            awaitArrival(pair);
            for (Map.Entry<Long, Long> thread : timesOfOtherThreads().entrySet()) {
                time += thread.getValue() - before.getOrDefault(thread.getKey(), 0L);
            }
            if (!pair.far().equals(expected)) {
                throw new IllegalStateException("the far map of " + row + " differs from what was written");
            }
            return time / writes;
        }
    }

    /* Returns the processor time of the calls, without that of the waits between them. */
    private long writeSteadily(MapPair pair, long writes, long intervalNanos) throws IOException {
        long time = 0;
        long due = System.nanoTime();
        for (long write = 0; write < writes; write++) {
            String key = names.get(random.nextInt(KEYS));
            String value = names.get(random.nextInt(KEYS));
            long start = THREADS.getCurrentThreadCpuTime();
            pair.put(key, value);
            time += THREADS.getCurrentThreadCpuTime() - start;
            expected.put(key, value);
            // A late caller does not catch up, since a burst would be cheaper than the rate that is to be measured.
            due = Math.max(due + intervalNanos, System.nanoTime() + intervalNanos / 4);
            LockSupport.parkNanos(due - System.nanoTime());
        }
        return time;
    }

    private static void awaitArrival(MapPair pair) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!pair.hasArrived()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("the writes have not reached the far map");
            }
            LockSupport.parkNanos(500_000);
        }
    }

    @SuppressWarnings("deprecation") // Thread.threadId() exists since JDK 19.
    static Map<Long, Long> timesOfOtherThreads() {
        Map<Long, Long> times = new HashMap<>();
        for (long thread : THREADS.getAllThreadIds()) {
            long time = THREADS.getThreadCpuTime(thread);
            if (thread != Thread.currentThread().getId() && time >= 0) {
                times.put(thread, time);
            }
        }
        return times;
    }
}
