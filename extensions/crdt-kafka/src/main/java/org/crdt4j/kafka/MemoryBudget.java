// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.concurrent.atomic.AtomicLong;

/** The limits of the memory of all open shards, and how far their measured heap may be out of date. Thread-safe. */
final class MemoryBudget {

    /* A shard is closed only for heap that was measured, since an estimate would close shards that fit. The estimates decide when to measure:
     * when the shards may have grown a quarter beyond the limit. So an instance with little data hardly ever measures. */

    /* for Kafka's clients, a shard that is being loaded, and the application */
    private static final long LEAST_FREE_HEAP = 32 << 20;

    private static final long UNLIMITED = Long.MAX_VALUE;

    final long encodedLimit;
    final long heapLimit;
    private final AtomicLong measured = new AtomicLong();
    private final AtomicLong growth = new AtomicLong();

    private MemoryBudget(long encodedLimit, long heapLimit) {
        this.encodedLimit = encodedLimit;
        this.heapLimit = heapLimit;
    }

    /** Returns the default for a process with some heap. */
    static MemoryBudget ofHeap(long heap) {
        return new MemoryBudget(heap / 16, Math.max(heap / 4, Math.min(heap / 3 * 2, heap - LEAST_FREE_HEAP)));
    }

    /** Returns the budget of an application that has set {@code openBytes}. */
    static MemoryBudget ofEncodedBytes(long bytes) {
        return new MemoryBudget(bytes, UNLIMITED);
    }

    boolean limitsHeap() {
        return heapLimit != UNLIMITED;
    }

    /** Returns the size of a shard for the cache, which has only the encoded limit: the larger of its shares of the two limits. */
    long weight(long encodedBytes, long heapBytes) {
        return Math.max(encodedBytes, (long) ((double) heapBytes / heapLimit * encodedLimit));
    }

    /** Adds to the measured heap, and to the most by which the shards can have grown since. */
    void add(long measuredBytes, long growthBytes) {
        measured.addAndGet(measuredBytes);
        growth.addAndGet(growthBytes);
    }

    /** Returns the growth that may stay unmeasured. */
    long allowedGrowth() {
        long known = measured.get();
        return Math.max(heapLimit + heapLimit / 4 - known, known / 4);
    }

    /** Whether shards should be measured in the background. */
    boolean isMeasurementDue() {
        return limitsHeap() && growth.get() > allowedGrowth() / 4 * 3;
    }

    /** Whether the background has not kept up, so that the threads which make a shard grow have to measure it. */
    boolean isMeasurementUrgent() {
        return limitsHeap() && growth.get() > allowedGrowth();
    }
}
