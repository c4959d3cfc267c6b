// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.replica.message.BatchLimits;

/** Lets tests in other packages send small objects as large ones are sent. */
public final class SmallMessages {

    private SmallMessages() {}

    /** An answer has one row in each message, a row of more than a few dots comes in pieces, and only the last push is kept. */
    public static ReplicaBuilder of(ReplicaBuilder builder) {
        return builder.batchLimits(
                new BatchLimits(1, 1, 1).withParts(1 << 20, 16).withRecentEvents(1));
    }
}
