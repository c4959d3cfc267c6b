// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/**
 * Collects the missing dependencies of an arriving operation; reused for the next one. A waiting operation keeps a packed copy.
 *
 * @param <O> the operations
 */
final class MissingDependencies<O> {

    /* A dependency is packed into one long: the index of its origin, followed by 40 bits for its number. If it does not fit, it takes two:
     * the complement of the index, which is negative, and the number. */

    static final long[] NONE = {};

    private static final int COUNTER_BITS = 40;
    private static final long MAX_COUNTER = (1L << COUNTER_BITS) - 1;
    private static final int MAX_INDEX = (1 << (63 - COUNTER_BITS)) - 1;

    private Origin<O>[] origins = newOrigins();
    private long[] counters = new long[8];
    private int size;

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static <O> Origin<O>[] newOrigins() {
        return new Origin[8];
    }

    void clear() {
        size = 0;
    }

    void add(Origin<O> origin, long counter) {
        if (size == counters.length) {
            origins = Arrays.copyOf(origins, 2 * size);
            counters = Arrays.copyOf(counters, 2 * size);
        }
        origins[size] = origin;
        counters[size++] = counter;
    }

    int size() {
        return size;
    }

    void forEach(ObjLongConsumer<Origin<O>> action) {
        for (int at = 0; at < size; at++) {
            action.accept(origins[at], counters[at]);
        }
    }

    /* returns the length of the packed form */
    int packedLength() {
        int length = size;
        for (int at = 0; at < size; at++) {
            length += fits(origins[at].index, counters[at]) ? 0 : 1;
        }
        return length;
    }

    private static boolean fits(int index, long counter) {
        return index <= MAX_INDEX && counter <= MAX_COUNTER;
    }

    /* packs all dependencies, whose origins must be registered, and returns the end */
    int pack(long[] packed, int from) {
        int end = from;
        for (int at = 0; at < size; at++) {
            int index = origins[at].index;
            if (fits(index, counters[at])) {
                packed[end++] = (long) index << COUNTER_BITS | counters[at];
            } else {
                packed[end++] = ~index;
                packed[end++] = counters[at];
            }
        }
        return end;
    }

    static int index(long[] packed, int at) {
        return packed[at] < 0 ? (int) ~packed[at] : (int) (packed[at] >>> COUNTER_BITS);
    }

    static long counter(long[] packed, int at) {
        return packed[at] < 0 ? packed[at + 1] : packed[at] & MAX_COUNTER;
    }

    /* returns the position of the next packed dependency */
    static int after(long[] packed, int at) {
        return packed[at] < 0 ? at + 2 : at + 1;
    }
}
