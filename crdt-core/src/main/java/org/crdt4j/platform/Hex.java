// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

/** Writes numbers in hexadecimal digits. */
public final class Hex {

    private static final int DIGITS = 16;

    private Hex() {}

    /** Returns 16 digits in lower case, which {@link Long#parseUnsignedLong(String, int)} reads. */
    public static String of(long number) {
        String digits = Long.toHexString(number);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }
}
