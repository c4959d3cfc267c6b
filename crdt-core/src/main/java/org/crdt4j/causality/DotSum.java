// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import static org.crdt4j.internal.SplitMix.GOLDEN;
import static org.crdt4j.internal.SplitMix.mix;

import org.crdt4j.annotation.InternalApi;

/**
 * The 128-bit sum of a keyed hash of each dot that it has received. Replicas compare such sums, so the hash must never change. It detects
 * differences between honest replicas, and does not protect against one that forges dots.
 */
@InternalApi
public sealed class DotSum implements DotConsumer permits KeptSum {

    private final long key;
    private long high;
    private long low;

    /** Creates the sum of no dots. */
    public DotSum(long key) {
        this.key = key;
    }

    DotSum(DotSum original) {
        key = original.key;
        high = original.high;
        low = original.low;
    }

    final long key() {
        return key;
    }

    /** Returns the upper half. */
    public final long high() {
        return high;
    }

    /** Returns the lower half. */
    public final long low() {
        return low;
    }

    @Override
    public final void accept(ReplicaId origin, long counter) {
        add(origin, counter, 1);
    }

    /** Takes a dot out of the sum. */
    public final void subtract(ReplicaId origin, long counter) {
        add(origin, counter, -1);
    }

    private void add(ReplicaId origin, long counter, int factor) {
        long base = mix(mix(mix(key) + origin.id()) + origin.incarnation()) + counter * GOLDEN;
        high += factor * mix(base);
        low += factor * mix(base ^ GOLDEN);
    }
}
