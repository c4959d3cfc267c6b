// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.function.LongSupplier;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.replica.message.BatchLimits;

/**
 * What is fixed when a replica is opened. Thread-safe.
 *
 * @param codec encodes all that is sent or stored
 * @param clock gives the timestamps
 * @param ticker gives monotonic nanoseconds
 * @param rules the decisions of the protocol, which tests replace
 * @param batchLimits the sizes of answers and buffers
 * @param secret the key of the fingerprints
 * @param foreignClasses collects the descriptions of other versions; the replicas of a host share it
 */
public record ReplicaSettings(
        Codec codec,
        HybridClock clock,
        LongSupplier ticker,
        SyncRules rules,
        BatchLimits batchLimits,
        long secret,
        ForeignClasses foreignClasses) {

    public long monotonicNanos() {
        return ticker.getAsLong();
    }
}
