// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the turns of one writer: the processor time and the allocation of the calling thread. The first half of them warms up. */
final class Meter {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static final int FIRST_WRITES = LibraryWriter.WRITES_IN_A_SECOND / 100;
    private static final long SHORT_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /* for one write */
    private record Turn(double nanos, double bytes) {}

    private final Writer writer;
    private final List<Turn> turns = new ArrayList<>();
    private int writes = FIRST_WRITES;

    Meter(Writer writer) {
        this.writer = writer;
    }

    /** Measures a turn. Turns grow to the writes of a node's second, unless a write is so slow that this would hold up the run. */
    void turn() {
        writer.prepare(writes);
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        writer.write(writes);
        nanos = THREADS.getCurrentThreadCpuTime() - nanos;
        bytes = THREADS.getCurrentThreadAllocatedBytes() - bytes;
        turns.add(new Turn((double) nanos / writes, (double) bytes / writes));
        if (nanos < SHORT_TURN_NANOS && writes < LibraryWriter.WRITES_IN_A_SECOND) {
            writes *= 10;
        }
    }

    /** Returns the time of a write in the median turn. */
    long nanos() {
        double[] sorted = warm().stream().mapToDouble(Turn::nanos).sorted().toArray();
        return (long) Math.ceil(sorted[sorted.length / 2]);
    }

    /** Returns the mean allocation of a write, which includes the rare copy of a table. */
    long bytes() {
        return Math.round(warm().stream().mapToDouble(Turn::bytes).average().orElseThrow());
    }

    private List<Turn> warm() {
        return turns.subList(turns.size() / 2, turns.size());
    }
}
