// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.crdt4j.error.CorruptDataException;

/** Reads the primitives of Yjs messages. Truncated data is refused before memory is allocated for it. */
public final class ByteInput {

    private static final long MAX_SAFE_INTEGER = 1L << 53;

    private final byte[] bytes;
    private final int end;
    private int at;
    private boolean negative;

    /** Reads from an array, which must not change meanwhile. */
    public ByteInput(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private ByteInput(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.at = from;
        this.end = end;
    }

    /** Creates the exception for invalid data. */
    public static CorruptDataException corrupt(String reason) {
        return new CorruptDataException("invalid Yjs message: " + reason);
    }

    /** Returns whether there are bytes left. */
    public boolean hasMore() {
        return at < end;
    }

    /** Returns how many bytes are left. */
    public int remaining() {
        return end - at;
    }

    /** Reads a byte, 0 to 255. */
    public int octet() {
        if (at >= end) {
            throw corrupt("unexpected end");
        }
        return bytes[at++] & 0xff;
    }

    /** Reads a non-negative number of at most 53 bits, as in JavaScript: seven bits per byte, the lowest first. */
    public long number() {
        int octet = octet();
        long value = octet & 0x7f;
        for (int shift = 7; octet >= 0x80; shift += 7) {
            if (shift > 49) {
                throw corrupt("a number beyond 53 bits");
            }
            octet = octet();
            value |= (long) (octet & 0x7f) << shift;
        }
        if (value >= MAX_SAFE_INTEGER) {
            throw corrupt("a number beyond 53 bits");
        }
        return value;
    }

    /** Reads a clock or a length. */
    public int count() {
        return count(number());
    }

    /** Converts a number to a clock or a length. */
    static int count(long value) {
        if (value < 0 || value > Integer.MAX_VALUE - 8) {
            throw corrupt(value + " is not a valid clock or length");
        }
        return (int) value;
    }

    /** Reads the number of elements that follow; each takes at least one byte. */
    public int size() {
        int value = count();
        if (value > end - at) {
            throw corrupt("more elements than bytes");
        }
        return value;
    }

    /** Reads a signed number. The sign is in the second bit; 0 has a sign too, see {@link #isNegative}. */
    long signed() {
        int octet = octet();
        negative = (octet & 0x40) != 0;
        long value = octet & 0x3f;
        for (int shift = 6; octet >= 0x80; shift += 7) {
            if (shift > 48) {
                throw corrupt("a number beyond 53 bits");
            }
            octet = octet();
            value |= (long) (octet & 0x7f) << shift;
        }
        return negative ? -value : value;
    }

    /** Returns the sign of the last {@link #signed} number. */
    boolean isNegative() {
        return negative;
    }

    /** Reads a nested message. */
    public ByteInput part() {
        int length = size();
        ByteInput part = new ByteInput(bytes, at, at + length);
        at += length;
        return part;
    }

    /** Reads a byte array with its length. */
    public byte[] octets() {
        int length = size();
        byte[] copy = Arrays.copyOfRange(bytes, at, at + length);
        at += length;
        return copy;
    }

    /** Returns a copy of all that is left. */
    public byte[] rest() {
        byte[] copy = Arrays.copyOfRange(bytes, at, end);
        at = end;
        return copy;
    }

    /** Reads a text in UTF-8. */
    public String string() {
        int length = size();
        int from = at;
        at += length;
        for (int i = from; i < at; i++) {
            if (bytes[i] < 0) {
                return utf8(from, length);
            }
        }
        return new String(bytes, from, length, StandardCharsets.ISO_8859_1);
    }

    private String utf8(int from, int length) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, length))
                    .toString();
        } catch (CharacterCodingException malformed) {
            throw corrupt("a text that is not UTF-8");
        }
    }

    /** Reads a number with the given number of bytes, the highest first. */
    long big(int octets) {
        long value = 0;
        for (int i = 0; i < octets; i++) {
            value = value << 8 | octet();
        }
        return value;
    }
}
