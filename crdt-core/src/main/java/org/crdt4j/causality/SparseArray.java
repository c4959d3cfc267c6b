// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** An immutable array with few filled cells: a tree of fixed depth. A changed version shares all nodes but those on one path. */
final class SparseArray<T> {

    private static final int BITS = 5;
    private static final int WIDTH = 1 << BITS;
    private static final int MASK = WIDTH - 1;
    private static final @Nullable Object[] EMPTY = new Object[WIDTH];

    private final int shift;
    private final @Nullable Object[] root;

    private SparseArray(int shift, @Nullable Object[] root) {
        this.shift = shift;
        this.root = root;
    }

    /** Returns an array of empty cells. */
    static <T> SparseArray<T> ofLength(int length) {
        int highestBit = Integer.SIZE - 1 - Integer.numberOfLeadingZeros((length - 1) | 1);
        int shift = highestBit / BITS * BITS;
        return new SparseArray<>(
                shift, new Object[2 << (highestBit - shift)]); // each change copies the root, so it is short
    }

    /** Returns the content of a cell, null if it is empty. */
    @SuppressWarnings("unchecked")
    @Nullable
    T get(int index) {
        Object cell = root[index >>> shift];
        for (int level = shift - BITS; level >= 0 && cell != null; level -= BITS) {
            cell = ((Object[]) cell)[(index >>> level) & MASK];
        }
        return (T) cell;
    }

    /** Returns this array with another content in one cell. */
    SparseArray<T> with(int index, T value) {
        @Nullable Object[] top = root.clone();
        @Nullable Object[] node = top;
        for (int level = shift; level > 0; level -= BITS) {
            int at = (index >>> level) & MASK;
            @Nullable Object[] below = nodeOf(node[at]).clone();
            node[at] = below;
            node = below;
        }
        node[index & MASK] = value;
        return new SparseArray<>(shift, top);
    }

    /** Passes on, in ascending order, the indexes at which an array of the same length has another object. Null stands for an empty array. */
    void forEachDifference(@Nullable SparseArray<T> other, IntConsumer action) {
        compare(root, other == null ? EMPTY : other.root, shift, 0, action);
    }

    private static void compare(
            @Nullable Object[] one, @Nullable Object[] two, int level, int first, IntConsumer action) {
        for (int at = 0; at < one.length; at++) {
            if (one[at] == two[at]) {
                continue;
            }
            if (level == 0) {
                action.accept(first + at);
            } else {
                compare(nodeOf(one[at]), nodeOf(two[at]), level - BITS, first + (at << level), action);
            }
        }
    }

    private static @Nullable Object[] nodeOf(@Nullable Object cell) {
        return cell == null ? EMPTY : (Object[]) cell;
    }
}
