// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

/** Reads and writes eight bytes of an array as one number, the first byte as the lowest. It allocates nothing, unlike a {@code ByteBuffer}. */
public final class LittleEndian {

    private LittleEndian() {}

    /** Returns the number at a position. */
    public static long get(byte[] bytes, int at) {
        return VirtualMachine.isAndroid() ? getByBytes(bytes, at) : Jdk.Longs.get(bytes, at);
    }

    /** Stores a number at a position. */
    public static void set(byte[] bytes, int at, long number) {
        if (VirtualMachine.isAndroid()) {
            setByBytes(bytes, at, number);
        } else {
            Jdk.Longs.set(bytes, at, number);
        }
    }

    static long getByBytes(byte[] bytes, int at) {
        long number = 0;
        for (int index = 0; index < Long.BYTES; index++) {
            number |= (bytes[at + index] & 0xFFL) << (Byte.SIZE * index);
        }
        return number;
    }

    static void setByBytes(byte[] bytes, int at, long number) {
        for (int index = 0; index < Long.BYTES; index++) {
            bytes[at + index] = (byte) (number >>> (Byte.SIZE * index));
        }
    }
}
