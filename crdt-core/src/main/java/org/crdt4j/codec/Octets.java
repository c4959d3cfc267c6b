// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import org.crdt4j.platform.LittleEndian;

/** Searches byte arrays, eight bytes at a time. */
final class Octets {

    private static final long ONES = 0x0101_0101_0101_0101L;
    private static final long TOPS = 0x8080_8080_8080_8080L;

    private Octets() {}

    /** Returns eight bytes as a number, the first one as the highest. */
    static long bigEndian(byte[] bytes, int at) {
        return Long.reverseBytes(LittleEndian.get(bytes, at));
    }

    /** Stores a number in eight bytes, the highest one first. */
    static void putBigEndian(byte[] bytes, int at, long number) {
        LittleEndian.set(bytes, at, Long.reverseBytes(number));
    }

    /** Returns whether all bytes from one position (inclusive) to another (exclusive) are ASCII. */
    static boolean areAscii(byte[] bytes, int from, int to) {
        long seen = 0;
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            seen |= LittleEndian.get(bytes, at);
        }
        for (; at < to; at++) {
            seen |= bytes[at];
        }
        return (seen & TOPS) == 0;
    }

    /** Returns whether an array contains a given byte. */
    static boolean contain(byte[] bytes, int octet) {
        long wanted = ONES * octet;
        int at = 0;
        for (; at <= bytes.length - Long.BYTES; at += Long.BYTES) {
            long difference = LittleEndian.get(bytes, at) ^ wanted;
            if ((difference - ONES & ~difference & TOPS) != 0) {
                return true;
            }
        }
        for (; at < bytes.length; at++) {
            if (bytes[at] == octet) {
                return true;
            }
        }
        return false;
    }
}
