// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;

/**
 * Decides how many empty objects a replica without a node keeps beyond the retention. Once it has dropped one, it has to send its whole state to
 * a peer that has missed the deletion. So it keeps them until they take more heap than that state has bytes, or are a fifth of all objects,
 * whichever is later. Guarded by the replica's lock.
 */
final class DeletionAllowance {

    private static final int HEAP_OF_EMPTY_OBJECT = 400;
    private static final int BYTES_OF_EMPTY_ROW = 32;

    /* This bounds the time for which a measurement holds the lock. */
    private static final int MAX_MEASURED_BYTES = 8 << 20;

    private final ReplicaState state;
    private int allowed;

    DeletionAllowance(ReplicaState state) {
        this.state = state;
    }

    /** Returns whether this many empty objects may stay. It measures the state again only when their number has doubled or may be too large. */
    boolean covers(int empty) {
        if (4L * empty <= state.objects().size() - state.objects().emptyCount()) {
            return true;
        }
        if (empty > allowed) {
            allowed = bytesUpTo((int) Math.min(2L * empty * HEAP_OF_EMPTY_OBJECT, MAX_MEASURED_BYTES))
                    / HEAP_OF_EMPTY_OBJECT;
        }
        return empty <= allowed;
    }

    private int bytesUpTo(int limit) {
        Codec codec = state.codec().upTo(limit);
        long bytes = 0;
        for (ObjectEntry<?, ?, ?> entry : state.objects().all()) {
            if (entry.isReadable() && !entry.isEmpty()) {
                bytes += BYTES_OF_EMPTY_ROW + bytesOf(entry, limit, codec);
                if (bytes >= limit) {
                    return limit;
                }
            }
        }
        return (int) bytes;
    }

    private int bytesOf(ObjectEntry<?, ?, ?> entry, int limit, Codec codec) {
        try {
            boolean hasMoreDotsThanBytes = entry instanceof DottedEntry<?, ?, ?> && entry.isRowCostly(limit);
            return hasMoreDotsThanBytes
                    ? limit
                    : entry.row(VersionVector.empty(), codec).content().length;
        } catch (LimitExceededException larger) {
            return limit;
        } catch (RuntimeException faultyValue) { // such an object is not sent either
            return 0;
        }
    }
}
