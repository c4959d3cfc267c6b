// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import static org.crdt4j.internal.SplitMix.GOLDEN;
import static org.crdt4j.internal.SplitMix.mix;

import org.crdt4j.causality.ReplicaId;

/**
 * A 128-bit summary of a set of dots on named objects. It is the sum of a keyed hash of each dot, so order does not matter and fingerprints
 * can be added.
 *
 * @param high the upper half
 * @param low the lower half
 */
public record Fingerprint(long high, long low) {

    /* Two 64-bit sums with different finalisers (SplitMix64, seeded with the secret). This detects differences between honest replicas;
     * it does not protect against a member that forges dots. */

    public static final Fingerprint ZERO = new Fingerprint(0, 0);

    public Fingerprint plus(Fingerprint other) {
        return new Fingerprint(high + other.high, low + other.low);
    }

    public static Fingerprint of(long secret, long object, ReplicaId origin, long counter) {
        long base = mix(mix(mix(secret ^ object) + origin.id()) + origin.incarnation()) + counter * GOLDEN;
        return new Fingerprint(mix(base), mix(base ^ GOLDEN));
    }

    /** Returns the fingerprint of encoded bytes, for cases where a false difference only costs a comparison. */
    public static Fingerprint of(long secret, long object, byte[] content) {
        long high = mix(secret ^ object);
        long low = mix(high ^ GOLDEN);
        for (byte each : content) {
            high = (high ^ each) * 0x100000001B3L;
            low = (low + each) * GOLDEN;
        }
        return new Fingerprint(mix(high), mix(low));
    }

    public static long hashName(String name) {
        long hash = GOLDEN;
        for (int index = 0; index < name.length(); index++) {
            hash = mix(hash + name.charAt(index));
        }
        return hash;
    }

    /** Returns 32 hexadecimal digits. */
    @Override
    public String toString() {
        return String.format("%016x%016x", high, low);
    }
}
