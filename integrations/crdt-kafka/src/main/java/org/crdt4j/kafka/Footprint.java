// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Iterator;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;

/**
 * An upper bound of the encoded size of a shard: the last measured size plus all messages since. Changes often overwrite each
 * other, so the size is measured again before another shard is evicted. Thread-safe.
 */
final class Footprint {

    private final AtomicLong bytes = new AtomicLong();
    private volatile long measured;

    void add(int messageBytes) {
        bytes.addAndGet(messageBytes);
    }

    /** Treats the bound as measured, because all messages so far were states. */
    void settle() {
        measured = bytes.get();
    }

    long bytes() {
        return bytes.get();
    }

    /**
     * Encodes the replica if the bound has doubled, so the amortized cost per change is constant.
     *
     * @return the bound, without messages that were added concurrently
     */
    synchronized long measure(Replica replica) {
        long before = bytes.get();
        if (before <= 2 * measured) {
            return before;
        }
        long sum = 0;
        try {
            Iterator<byte[]> messages = replica.messagesSince(VersionVector.empty());
            while (messages.hasNext()) {
                sum += messages.next().length;
            }
        } catch (IllegalStateException closed) { // meanwhile
            return before;
        }
        measured = sum;
        bytes.addAndGet(sum - before);
        return sum;
    }
}
