// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.function.LongSupplier;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.internal.TwinOwner;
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
 * @param twinOwner frees what is kept for mutable values
 * @param isOwnerOfTwins whether the replica releases that owner when it is closed. A host does so for the replicas that it loads again
 */
public record ReplicaSettings(
        Codec codec,
        HybridClock clock,
        LongSupplier ticker,
        SyncRules rules,
        BatchLimits batchLimits,
        long secret,
        ForeignClasses foreignClasses,
        TwinOwner twinOwner,
        boolean isOwnerOfTwins) {

    /** Creates the settings of a replica that owns its twins. */
    public ReplicaSettings(
            Codec codec,
            HybridClock clock,
            LongSupplier ticker,
            SyncRules rules,
            BatchLimits batchLimits,
            long secret,
            ForeignClasses foreignClasses) {
        this(codec, clock, ticker, rules, batchLimits, secret, foreignClasses, new TwinOwner(), true);
    }

    /** Returns these settings for a replica whose host owns the twins. */
    public ReplicaSettings withTwinsOf(TwinOwner host) {
        return new ReplicaSettings(codec, clock, ticker, rules, batchLimits, secret, foreignClasses, host, false);
    }

    /** Returns whether the replica belongs to a host, as that of a space or a shard does. */
    public boolean isHosted() {
        return !isOwnerOfTwins;
    }

    public long monotonicNanos() {
        return ticker.getAsLong();
    }
}
