// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.growth;

import org.crdt4j.codec.Codec;

/** A key as applications have them. The hash codes of such records are dense, which makes some hash tables slow. */
public record Slot(int room, int day) {

    public static final Codec CODEC = Codec.builder().register(Slot.class, 100).build();

    /* Few slots have the same hash code at any size, since every hash table compares those one by one. */
    private static final int DAYS = 60;

    public static Slot of(int number) {
        return new Slot(number / DAYS, number % DAYS);
    }
}
