// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import static org.crdt4j.internal.SplitMix.GOLDEN;
import static org.crdt4j.internal.SplitMix.mix;

import org.crdt4j.causality.DotSum;
import org.crdt4j.causality.ReplicaId;

/**
 * A 128-bit summary of a set of dots on named objects. It is the sum of a keyed hash of each dot, so order does not matter and fingerprints
 * can be added.
 *
 * @param high the upper half
 * @param low the lower half
 */
public record Fingerprint(long high, long low) {

    public static final Fingerprint ZERO = new Fingerprint(0, 0);

    public Fingerprint plus(Fingerprint other) {
        return new Fingerprint(high + other.high, low + other.low);
    }

    public static Fingerprint of(long secret, long object, ReplicaId origin, long counter) {
        DotSum one = new DotSum(key(secret, object));
        one.accept(origin, counter);
        return of(one);
    }

    public static Fingerprint of(DotSum dots) {
        return new Fingerprint(dots.high(), dots.low());
    }

    /** Returns the key with which the dots of an object are hashed. */
    public static long key(long secret, long object) {
        return secret ^ object;
    }

    /** Returns the fingerprint of encoded bytes, for cases where a false difference only costs a comparison. */
    public static Fingerprint of(long secret, long object, byte[] content) {
        long high = mix(key(secret, object));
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
