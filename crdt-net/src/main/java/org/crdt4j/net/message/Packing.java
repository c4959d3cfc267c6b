// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The constants of {@link LinkMessage.Pushes}, whose format docs/internals/wire-format.md describes. A packed push leaves out what follows from the
 * sender of the frame and from the previous push in it. No state outlives a frame, so a lost frame does not affect the next one.
 */
final class Packing {
    /** The most pushes in a frame. */
    static final int MAX_PUSHES = 256;

    /** The most bytes of a payload. */
    static final int MAX_BYTES = 16 << 10;

    /* The flags of a push: which fields it has. */
    static final int ORIGIN = 1;
    static final int FIRST = 2;
    static final int FURTHER = 4;
    static final int DISTANCE = 8;
    static final int NAME = 16;
    static final int TYPE = 32;
    static final int CUT = 64;
    static final int TAG = 128;

    /** How the push of a replica begins: version 1, message 5, and the index 0 of its origin. */
    static final byte[] PREFIX = {1, 5, 0};

    /** An empty version vector or an empty context. */
    static final byte[] EMPTY = {0};

    /** How the clock of its row begins if it has a tag: one entry, that of the origin. The tag follows as a count. */
    static final byte[] TAGGED = {1, 0};

    /** The tag of the empty string. Those of the strings of up to 127 bytes follow it. */
    static final int TEXT = 128;

    /** The most bytes of a count. */
    static final int COUNT_BYTES = 9;

    /** Reads and writes the id of a replica in an array of bytes. */
    static final VarHandle ID = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** The types that are sent as their index, each with its tag. The list is part of the format and must not change. */
    static final List<byte[]> TYPES = Stream.of(
                    "resettable-counter",
                    "add-wins-set",
                    "last-writer-wins-map",
                    "last-writer-wins-register",
                    "document",
                    "text",
                    "operations(yjs-document)",
                    "bounded-counter",
                    "causal-log",
                    "confirmation-set",
                    "counter-map",
                    "disable-wins-flag",
                    "enable-wins-flag",
                    "expiring-map",
                    "grow-only-counter",
                    "grow-only-flag",
                    "grow-only-set",
                    "last-writer-wins-set",
                    "max-register",
                    "min-register",
                    "movable-list",
                    "multi-map",
                    "multi-value-register",
                    "pn-counter",
                    "remove-wins-set",
                    "reservations",
                    "rich-text",
                    "sequence",
                    "two-phase-set")
            .map(name -> ((char) (TEXT + name.length()) + name).getBytes(StandardCharsets.ISO_8859_1))
            .toList();

    private Packing() {}

    /** Returns the number of bytes of a count. */
    static int size(long count) {
        return (Long.SIZE - Long.numberOfLeadingZeros(count | 1) + 6) / 7;
    }

    /** Writes a count, and returns the index after it. */
    static int putCount(long count, byte[] out, int start) {
        int at = start;
        long rest = count;
        while (rest >= 0x80) {
            out[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        out[at] = (byte) rest;
        return at + 1;
    }

    /** Returns the count at an index; -1 if it is incomplete, too large, or not in its shortest form. */
    static long countAt(byte[] in, int start) {
        long count = 0;
        for (int read = 0; read < COUNT_BYTES && start + read < in.length; read++) {
            byte next = in[start + read];
            count |= (long) (next & 0x7F) << (7 * read);
            if (next >= 0) {
                return next == 0 && read > 0 ? -1 : count;
            }
        }
        return -1;
    }

    /** Returns the size, with its tag, of the string of up to 127 bytes at an index; -1 if there is none, or it is incomplete. */
    static int textAt(byte[] in, int start) {
        int size = start < in.length ? Byte.toUnsignedInt(in[start]) - TEXT + 1 : -1;
        return size > 0 && size <= in.length - start ? size : -1;
    }

    /** Copies bytes, and returns the index after them. */
    static int put(byte[] in, int from, int length, byte[] out, int at) {
        System.arraycopy(in, from, out, at, length);
        return at + length;
    }
}
