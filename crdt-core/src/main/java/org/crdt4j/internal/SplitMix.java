// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

/** The mixing function of SplitMix64 (Steele, Lea, Flood, 2014). Its results are sent to other replicas, so they must never change. */
public final class SplitMix {

    /** 2^64 divided by the golden ratio: the step of the generator. */
    public static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private SplitMix() {}

    /** Returns a number in which each bit depends on all bits of the value. Different values give different numbers; 0 gives 0. */
    public static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /** Returns the first output of the generator with a given seed. */
    public static long next(long seed) {
        return mix(seed + GOLDEN);
    }
}
