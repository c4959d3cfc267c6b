// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Records the arrival of updates at the far end of a {@link Pair}. Updates are numbered from 1. The latency of an update starts when it was
 * <em>due</em>, not when it was made, so it includes the time spent waiting for a previous slow one. (Otherwise the worst latencies would
 * not be measured, which is called coordinated omission.)
 */
final class Arrivals {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long NAP_NANOS = 20_000;

    /** Updates whose latency is measured: the number of the first one, the due times, and the latencies. */
    private record Round(long first, long[] due, Histogram times) {}

    private volatile @Nullable Round round;
    private volatile long heard;

    /** Records that the far end has received the given number of updates; called by one thread at a time. */
    void heard(long count) {
        long now = System.nanoTime();
        Round current = round;
        if (current != null) {
            for (long number = Math.max(heard + 1, current.first()); number <= count; number++) {
                int index = (int) (number - current.first());
                if (index < current.due().length) {
                    current.times().recordValue(now - current.due()[index]);
                }
            }
        }
        heard = count;
    }

    /** Returns the number of updates that the far end has received. */
    long heard() {
        return heard;
    }

    /** Starts to measure latencies, from the update with the given number. */
    void time(long first, long[] due, Histogram times) {
        round = new Round(first, due, times);
    }

    /** Waits until the far end has received the given number of updates. */
    void await(long count) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (heard < count) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("only " + heard + " of " + count + " updates have arrived");
            }
            LockSupport.parkNanos(NAP_NANOS);
        }
    }
}
