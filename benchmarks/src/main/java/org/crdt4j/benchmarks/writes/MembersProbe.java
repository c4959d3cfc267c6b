// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.subject.Elements;

/** Measures the processor time of two nodes, or of two members of Hazelcast. Each library needs a new JVM, since its start is measured. */
public final class MembersProbe {
    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int RATE = 1_000;
    private static final List<Row> ROWS = List.of(
            new Row(Measure.MEMBERS_PUT, 0),
            new Row(Measure.MEMBERS_PUT, RATE),
            new Row(Measure.MEMBERS_INCREMENT, 0),
            new Row(Measure.MEMBERS_INCREMENT, RATE));

    enum Contender {
        OURS,
        HAZELCAST
    }

    /**
     * How much is measured.
     *
     * @param warmUps the turns of each row that do not count
     * @param turns the turns of each row, whose median counts
     * @param unpaced the writes of a turn at full speed
     * @param paced the writes of a turn at a steady rate
     */
    record Extent(int warmUps, int turns, int unpaced, int paced) {}

    private record Row(Measure measure, int rate) {}

    private final String[] keys = Elements.base(1_024);
    private final Map<String, String> expected = new HashMap<>();
    private final Members members;
    private int puts;
    private long increments;

    private MembersProbe(Members members) {
        this.members = members;
    }

    /** Runs the program. Its arguments are the file to write, and {@code OURS} or {@code HAZELCAST}. */
    public static void main(String[] arguments) throws IOException {
        JsonArray entries = measure(Contender.valueOf(arguments[1]), new Extent(10, 5, 10_000, 2 * RATE));
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(entries));
    }

    static JsonArray measure(Contender contender, Extent extent) throws IOException {
        JsonArray entries = new JsonArray();
        long start = SYSTEM.getProcessCpuTime();
        try (Members members = contender == Contender.OURS ? new OurMapPair(null) : new HazelcastMembers()) {
            members.put("start", "done");
            await(() -> members.far().containsKey("start"));
            entries.add(Results.time(Measure.MEMBERS_START, 0, contender.name(), SYSTEM.getProcessCpuTime() - start));
            new MembersProbe(members).turns(extent).forEach((row, turns) -> {
                long median = turns.stream().sorted().toList().get(turns.size() / 2);
                entries.add(Results.time(row.measure(), row.rate(), contender.name(), median));
            });
        }
        return entries;
    }

    /* A node sends single writes in another way than writes at full speed, so each row needs a warm-up of its own. */
    private Map<Row, List<Long>> turns(Extent extent) {
        Map<Row, List<Long>> times = new LinkedHashMap<>();
        for (int turn = -extent.warmUps(); turn < extent.turns(); turn++) {
            for (Row row : ROWS) {
                Runnable write = row.measure() == Measure.MEMBERS_PUT ? this::put : this::increment;
                long time = turn(write, row.rate() == 0 ? extent.unpaced() : extent.paced(), row.rate());
                if (turn >= 0) {
                    times.computeIfAbsent(row, first -> new ArrayList<>()).add(time);
                }
            }
        }
        return times;
    }

    private void put() {
        String key = keys[puts % keys.length];
        String value = keys[puts++ / keys.length % keys.length];
        members.put(key, value);
        expected.put(key, value);
    }

    private void increment() {
        members.increment();
        increments++;
    }

    /* Returns the nanoseconds of processor time for one write, without the caller's waits. The rate 0 stands for full speed. */
    private long turn(Runnable write, int writes, int rate) {
        Map<Long, Long> before = WritesProbe.timesOfOtherThreads();
        long time = rate == 0 ? timeOf(write, writes) : 0;
        long due = System.nanoTime();
        for (int made = 0; rate > 0 && made < writes; made++) {
            time += timeOf(write, 1);
            long interval = TimeUnit.SECONDS.toNanos(1) / rate;
            due = Math.max(due + interval, System.nanoTime() + interval / 4);
            LockSupport.parkNanos(due - System.nanoTime());
        }
        await(this::hasArrived);
        for (Map.Entry<Long, Long> thread : WritesProbe.timesOfOtherThreads().entrySet()) {
            time += thread.getValue() - before.getOrDefault(thread.getKey(), 0L);
        }
        return time / writes;
    }

    private static long timeOf(Runnable write, int writes) {
        long start = THREADS.getCurrentThreadCpuTime();
        for (int made = 0; made < writes; made++) {
            write.run();
        }
        return THREADS.getCurrentThreadCpuTime() - start;
    }

    private boolean hasArrived() {
        Map<String, String> far = members.far();
        return members.farCount() == increments
                && expected.entrySet().stream()
                        .allMatch(entry -> entry.getValue().equals(far.get(entry.getKey())));
    }

    private static void await(BooleanSupplier hasArrived) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!hasArrived.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the writes have not reached the second member");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }
}
