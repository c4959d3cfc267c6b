// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.HeapEstimate;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.replica.host.Housekeeping;
import org.crdt4j.spaces.replica.host.ReplicaClasses;
import org.crdt4j.spaces.replica.host.ReplicaHost;

/**
 * The memory of a shard: its encoded size and its heap. Each is bounded by the last measurement plus the messages since. Changes often overwrite
 * each other, so the shard is measured again before another one is evicted. Thread-safe.
 */
final class Footprint {

    /* so that most changes do not write the totals of the budget, which all threads share */
    private static final long BATCH_BYTES = 1 << 10;

    private final Replica replica;
    private final Housekeeping housekeeping;
    private final MemoryBudget budget;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong unreported = new AtomicLong();
    private final AtomicBoolean isEncoding = new AtomicBoolean();
    private final AtomicBoolean isMeasuringHeap = new AtomicBoolean();
    private volatile long measured;

    /* No other lock is taken under the monitor. */
    @GuardedBy("this")
    private final HeapEstimate estimate = new HeapEstimate();

    @GuardedBy("this")
    private boolean isClosed;

    /* what the budget was last told; written under the monitor */
    private volatile long heap;
    private volatile long growth;

    Footprint(Replica replica, MemoryBudget budget) {
        this.replica = replica;
        this.housekeeping = ReplicaHost.of(replica).housekeeping();
        this.budget = budget;
    }

    void add(byte[] message) {
        bytes.addAndGet(message.length);
        if (budget.limitsHeap() && unreported.addAndGet(Replay.size(message)) > BATCH_BYTES) {
            grow(0);
        }
    }

    /** Adds the heap of the records that reads have kept. */
    void countKeptReads() {
        long kept = housekeeping.takeKeptBytes();
        if (kept > 0 && budget.limitsHeap()) {
            grow(kept);
        }
    }

    /** Returns the most heap that the copies of mutable values in the kept records take. */
    long twinBytes() {
        return housekeeping.twinBytes();
    }

    /** Frees the kept records. Takes the lock of the replica. */
    void dropKeptReads() {
        housekeeping.dropKeptReads();
    }

    private synchronized void grow(long keptBytes) {
        estimate.add(unreported.getAndSet(0));
        estimate.addKeptReads(keptBytes);
        report();
    }

    private synchronized void report() {
        long newGrowth = isClosed ? 0 : estimate.growth();
        long newHeap = isClosed ? 0 : estimate.dataBytes() - newGrowth;
        budget.add(newHeap - heap, newGrowth - growth);
        heap = newHeap;
        growth = newGrowth;
    }

    /** Takes the shard out of the budget. */
    synchronized void close() {
        isClosed = true;
        report();
    }

    /** Treats the bound of the encoded size as measured, because all messages so far were states. */
    void settle() {
        measured = bytes.get();
    }

    /** Returns the bound of the encoded size. */
    long bytes() {
        return bytes.get();
    }

    /** Returns the size for the cache, given the encoded size. */
    long weight(long encodedBytes) {
        return budget.weight(encodedBytes, heap);
    }

    /** Returns the most by which the heap can have grown, as a multiple of its last measurement. */
    double relativeGrowth() {
        return (double) growth / (heap + 1);
    }

    /** Whether the thread that uses the shard has to measure its heap. */
    boolean isMeasurementUrgent() {
        return budget.isMeasurementUrgent() && growth > Math.min(heap, budget.allowedGrowth());
    }

    /** Measures the heap, unless another thread is doing so. Takes the lock of the replica. */
    void measureHeap() {
        if (isMeasuringHeap.compareAndSet(false, true)) {
            try {
                long before = totalGrowth();
                measuredHeap(housekeeping.heap(), before);
            } finally {
                isMeasuringHeap.set(false);
            }
        }
    }

    private synchronized long totalGrowth() {
        return estimate.totalGrowth();
    }

    private synchronized void measuredHeap(long heapBytes, long totalGrowthBefore) {
        estimate.measured(heapBytes, totalGrowthBefore);
        report();
    }

    /**
     * Encodes the replica if the bound has doubled, so the amortized cost per change is constant.
     *
     * @return the bound, without messages that were added concurrently
     */
    long measure() {
        if (!isEncoding.compareAndSet(false, true)) {
            return bytes.get();
        }
        long before = bytes.get();
        try {
            if (before <= 2 * measured) {
                return before;
            }
            long sum = encodedSize();
            measured = sum;
            bytes.addAndGet(sum - before);
            return sum;
        } catch (IllegalStateException closed) { // meanwhile
            return before;
        } finally {
            isEncoding.set(false);
        }
    }

    /** Returns the size of a full state, which it has to encode. */
    long encodedSize() {
        long sum = 0;
        Iterator<byte[]> messages = ReplicaClasses.uncheckedMessagesSince(replica, VersionVector.empty());
        while (messages.hasNext()) {
            sum += messages.next().length;
        }
        return sum;
    }
}
