// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes the primitives of Yjs messages. */
public final class ByteOutput {

    private static final int SHORT = 64;

    private byte[] bytes = new byte[32];
    private int size;

    /** Writes one byte. */
    public ByteOutput octet(int value) {
        if (size == bytes.length) {
            bytes = Arrays.copyOf(bytes, size * 2);
        }
        bytes[size++] = (byte) value;
        return this;
    }

    /** Writes a non-negative number. */
    public ByteOutput number(long value) {
        long rest = value;
        while (rest > 0x7f) {
            octet(((int) rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        return octet((int) rest);
    }

    /** Writes a number as absolute value and sign; 0 has a sign too. */
    ByteOutput signed(long absolute, boolean negative) {
        octet((absolute > 0x3f ? 0x80 : 0) | (negative ? 0x40 : 0) | (int) (absolute & 0x3f));
        for (long rest = absolute >>> 6; rest > 0; rest >>>= 7) {
            octet((rest > 0x7f ? 0x80 : 0) | (int) (rest & 0x7f));
        }
        return this;
    }

    private ByteOutput raw(byte[] from, int length) {
        if (bytes.length - size < length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + length, size * 2));
        }
        System.arraycopy(from, 0, bytes, size, length);
        size += length;
        return this;
    }

    /** Appends the bytes of another output. */
    public ByteOutput raw(ByteOutput other) {
        return raw(other.bytes, other.size);
    }

    /** Writes a byte array with its length. */
    public ByteOutput octets(byte[] value) {
        return number(value.length).raw(value, value.length);
    }

    /** Writes a nested message. */
    public ByteOutput part(ByteOutput other) {
        return number(other.size).raw(other);
    }

    /** Writes a text in UTF-8. */
    public ByteOutput string(CharSequence text) {
        int length = text.length();
        if (length < SHORT) {
            int start = size;
            octet(length);
            int i = 0;
            while (i < length && text.charAt(i) < 0x80) {
                octet(text.charAt(i++));
            }
            if (i == length) {
                return this;
            }
            size = start;
        }
        return octets(utf8(text.toString()));
    }

    /* Replaces an unpaired surrogate with U+FFFD, as browsers do; Java would write a question mark. */
    private static byte[] utf8(String text) {
        StringBuilder repaired = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!Character.isSurrogate(c)) {
                continue;
            }
            if (Character.isHighSurrogate(c) && i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1))) {
                i++;
                continue;
            }
            if (repaired == null) {
                repaired = new StringBuilder(text);
            }
            repaired.setCharAt(i, '\ufffd');
        }
        return (repaired == null ? text : repaired.toString()).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a value, see {@link Values}. */
    public ByteOutput value(@Nullable Object value) {
        Values.write(value, this);
        return this;
    }

    /** Writes a number with the given number of bytes, the highest first. */
    ByteOutput big(long value, int octets) {
        for (int shift = octets * 8 - 8; shift >= 0; shift -= 8) {
            octet((int) (value >>> shift));
        }
        return this;
    }

    /** Returns the number of bytes written. */
    public int size() {
        return size;
    }

    /** Returns the bytes written. */
    public byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }
}
