// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.zip.Checksum;

/** The checksum CRC-32C of RFC 3720. Not thread-safe. */
public final class Crc32c implements Checksum {

    private static final int REVERSED_POLYNOMIAL = 0x82F6_3B78;
    private static final int[] TABLE = new int[256];

    static {
        for (int octet = 0; octet < TABLE.length; octet++) {
            int remainder = octet;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                remainder = (remainder >>> 1) ^ ((remainder & 1) == 0 ? 0 : REVERSED_POLYNOMIAL);
            }
            TABLE[octet] = remainder;
        }
    }

    private int remainder = -1;

    Crc32c() {}

    /** Returns a new checksum. On a JVM it is that of the JDK, which uses instructions of the processor. */
    public static Checksum create() {
        return VirtualMachine.isAndroid() ? new Crc32c() : Jdk.crc32c();
    }

    @Override
    public void update(int octet) {
        remainder = (remainder >>> Byte.SIZE) ^ TABLE[(remainder ^ octet) & 0xFF];
    }

    @Override
    public void update(byte[] bytes, int from, int length) {
        for (int at = from; at < from + length; at++) {
            update(bytes[at]);
        }
    }

    @Override
    public long getValue() {
        return Integer.toUnsignedLong(~remainder);
    }

    @Override
    public void reset() {
        remainder = -1;
    }
}
