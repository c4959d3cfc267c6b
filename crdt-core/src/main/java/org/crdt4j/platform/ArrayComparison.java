// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares ranges of arrays, as the methods of {@link Arrays} with the same names do. A JVM runs those, since they use vector instructions. */
public final class ArrayComparison {

    private ArrayComparison() {}

    /** Returns the offset of the first difference, or -1 if the ranges are equal. */
    public static int mismatch(byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        return VirtualMachine.isAndroid()
                ? search(one, from, to, other, otherFrom, otherTo)
                : Jdk.mismatch(one, from, to, other, otherFrom, otherTo);
    }

    static int search(byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        int common = Math.min(to - from, otherTo - otherFrom);
        int offset = 0;
        while (offset < common && one[from + offset] == other[otherFrom + offset]) {
            offset++;
        }
        return offset == Math.max(to - from, otherTo - otherFrom) ? -1 : offset;
    }

    /** Returns whether two ranges are equal. */
    public static boolean equals(byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        return to - from == otherTo - otherFrom && mismatch(one, from, to, other, otherFrom, otherTo) < 0;
    }

    /** Returns the offset of the first difference, or -1 if the ranges are equal. */
    public static int mismatch(int[] one, int from, int to, int[] other, int otherFrom, int otherTo) {
        return VirtualMachine.isAndroid()
                ? search(one, from, to, other, otherFrom, otherTo)
                : Jdk.mismatch(one, from, to, other, otherFrom, otherTo);
    }

    static int search(int[] one, int from, int to, int[] other, int otherFrom, int otherTo) {
        int common = Math.min(to - from, otherTo - otherFrom);
        int offset = 0;
        while (offset < common && one[from + offset] == other[otherFrom + offset]) {
            offset++;
        }
        return offset == Math.max(to - from, otherTo - otherFrom) ? -1 : offset;
    }

    /** Returns whether two ranges are equal. */
    public static boolean equals(int[] one, int from, int to, int[] other, int otherFrom, int otherTo) {
        return to - from == otherTo - otherFrom && mismatch(one, from, to, other, otherFrom, otherTo) < 0;
    }

    /** Returns the offset of the first difference, or -1 if the ranges are equal. */
    public static int mismatch(long[] one, int from, int to, long[] other, int otherFrom, int otherTo) {
        return VirtualMachine.isAndroid()
                ? search(one, from, to, other, otherFrom, otherTo)
                : Jdk.mismatch(one, from, to, other, otherFrom, otherTo);
    }

    static int search(long[] one, int from, int to, long[] other, int otherFrom, int otherTo) {
        int common = Math.min(to - from, otherTo - otherFrom);
        int offset = 0;
        while (offset < common && one[from + offset] == other[otherFrom + offset]) {
            offset++;
        }
        return offset == Math.max(to - from, otherTo - otherFrom) ? -1 : offset;
    }

    /** Returns whether two ranges are equal. */
    public static boolean equals(long[] one, int from, int to, long[] other, int otherFrom, int otherTo) {
        return to - from == otherTo - otherFrom && mismatch(one, from, to, other, otherFrom, otherTo) < 0;
    }

    /** Returns whether two arrays begin with the same elements. */
    public static boolean startEqually(@Nullable Object[] one, @Nullable Object[] other, int length) {
        for (int index = 0; index < length; index++) {
            if (!Objects.equals(one[index], other[index])) {
                return false;
            }
        }
        return true;
    }

    /** Compares two ranges lexicographically, with bytes from 0 to 255. */
    public static int compareUnsigned(byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        int offset = mismatch(one, from, to, other, otherFrom, otherTo);
        return offset >= 0 && offset < Math.min(to - from, otherTo - otherFrom)
                ? Byte.compareUnsigned(one[from + offset], other[otherFrom + offset])
                : (to - from) - (otherTo - otherFrom);
    }

    /** Compares two arrays lexicographically, with bytes from 0 to 255. */
    public static int compareUnsigned(byte[] one, byte[] other) {
        return compareUnsigned(one, 0, one.length, other, 0, other.length);
    }

    /** Compares two arrays lexicographically. */
    public static int compare(int[] one, int[] other) {
        int offset = mismatch(one, 0, one.length, other, 0, other.length);
        return offset >= 0 && offset < Math.min(one.length, other.length)
                ? Integer.compare(one[offset], other[offset])
                : one.length - other.length;
    }

    /** Compares two arrays lexicographically. */
    public static int compare(String[] one, String[] other) {
        for (int index = 0; index < Math.min(one.length, other.length); index++) {
            int order = one[index].compareTo(other[index]);
            if (order != 0) {
                return order;
            }
        }
        return one.length - other.length;
    }
}
