// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import com.google.gson.JsonArray;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.benchmarks.report.Results;

/** Runs jobs in turns, so that all meet the same machine. The figure of a job is the least processor time of the calling thread. */
final class Turns {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private record Job(String measure, int size, String contender, int operations, Supplier<Runnable> preparation) {}

    private final List<Job> jobs = new ArrayList<>();

    /**
     * Adds a job.
     *
     * @param operations the number by which its time is divided
     * @param preparation is called before each turn, and returns the work that is timed
     */
    void add(String measure, int size, String contender, int operations, Supplier<Runnable> preparation) {
        jobs.add(new Job(measure, size, contender, operations, preparation));
    }

    /** Repeats all jobs until a time has passed, and at least once. Returns the figures in the format of {@link Results}. */
    JsonArray run(Duration length) {
        long[] least = new long[jobs.size()];
        Arrays.fill(least, Long.MAX_VALUE);
        long end = System.nanoTime() + length.toNanos();
        do {
            for (int index = 0; index < least.length; index++) {
                Runnable work = jobs.get(index).preparation.get();
                long start = THREADS.getCurrentThreadCpuTime();
                work.run();
                least[index] = Math.min(least[index], THREADS.getCurrentThreadCpuTime() - start);
            }
        } while (System.nanoTime() - end < 0);
        JsonArray entries = new JsonArray();
        for (int index = 0; index < least.length; index++) {
            Job job = jobs.get(index);
            long each = Math.round((double) least[index] / job.operations);
            entries.add(Results.time(job.measure, job.size, job.contender, each));
        }
        return entries;
    }

    /** Refuses a figure whose job has not done its work. */
    static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
