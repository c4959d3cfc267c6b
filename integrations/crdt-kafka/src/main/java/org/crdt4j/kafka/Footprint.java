// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Iterator;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;

/**
 * An upper bound of the encoded size of a shard: its size when it was last measured, plus all messages since. Changes often replace each other, so it is
 * measured again before it costs another shard its place. Thread-safe.
 */
final class Footprint {

    private final AtomicLong bytes = new AtomicLong();
    private volatile long measured;

    void add(int messageBytes) {
        bytes.addAndGet(messageBytes);
    }

    /** Notes that all messages so far were states, so that measuring would gain little. */
    void settle() {
        measured = bytes.get();
    }

    long bytes() {
        return bytes.get();
    }

    /**
     * Encodes the replica, but only if the bound has doubled: so the cost is constant for each change.
     *
     * @return the bound without the messages that were added meanwhile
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
