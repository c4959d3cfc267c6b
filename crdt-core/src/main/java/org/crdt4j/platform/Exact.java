// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.math.BigInteger;

/** Narrows a {@link BigInteger}, and throws an {@link ArithmeticException} if it does not fit. */
public final class Exact {

    private Exact() {}

    /** Returns a number as a {@code long}. */
    public static long toLong(BigInteger number) {
        return fitting(number, Long.SIZE, "long");
    }

    /** Returns the value of a counter as a {@code long}. The exception names the method that has no such limit. */
    public static long toCount(BigInteger count, String unlimitedMethod) {
        if (count.bitLength() >= Long.SIZE) {
            throw new ArithmeticException("the count does not fit into a long: read it with " + unlimitedMethod);
        }
        return count.longValue();
    }

    /** Returns a number as an {@code int}. */
    public static int toInt(BigInteger number) {
        return (int) fitting(number, Integer.SIZE, "int");
    }

    /** Returns a number as a {@code short}. */
    public static short toShort(BigInteger number) {
        return (short) fitting(number, Short.SIZE, "short");
    }

    /** Returns a number as a {@code byte}. */
    public static byte toByte(BigInteger number) {
        return (byte) fitting(number, Byte.SIZE, "byte");
    }

    private static long fitting(BigInteger number, int bits, String type) {
        if (number.bitLength() >= bits) {
            throw new ArithmeticException("BigInteger out of " + type + " range");
        }
        return number.longValue();
    }
}
