// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import static org.crdt4j.yjs.wire.ByteInput.corrupt;

/**
 * Passes over encoded values, and returns the most bytes of heap that they take when they are decoded. It creates none of them. The sizes are
 * those of a JVM with compressed pointers.
 */
public final class ValueSizes {

    /** A string without its characters. */
    public static final int STRING = 48;

    /** A list without its elements. */
    public static final int LIST = 104;

    private static final int MAP = 200;
    private static final int ELEMENT = 8;
    private static final int ENTRY = 48;
    private static final int NUMBER = 24;
    private static final int BIG_NUMBER = 64;

    private ValueSizes() {}

    /** Passes over a text or a byte array. */
    public static long ofString(ByteInput in) {
        return ofText(in.part().remaining());
    }

    /**
     * Returns the size of a string that has so many bytes in UTF-8. A character may take two bytes although it is encoded in one, and a part of
     * a text may keep a string of twice its length.
     */
    public static long ofText(int encodedBytes) {
        return STRING + 4L * encodedBytes;
    }

    /** Passes over a JSON text. Each value in it but the first follows a bracket, a comma or a colon, so it need not be parsed. */
    public static long ofJson(ByteInput in) {
        ByteInput json = in.part();
        long bytes = ELEMENT + ofText(json.remaining());
        while (json.hasMore()) {
            bytes += switch (json.octet()) {
                case '{' -> MAP;
                case '[' -> LIST + STRING;
                case ',' -> ELEMENT + STRING;
                case ':' -> ENTRY + STRING;
                default -> 0;
            };
        }
        return bytes;
    }

    /** Passes over what {@link Values#read} reads. */
    public static long ofValue(ByteInput in) {
        return ofValue(in, 0);
    }

    private static long ofValue(ByteInput in, int depth) {
        if (depth > Values.DEPTH) {
            throw corrupt("a value with more than " + Values.DEPTH + " levels");
        }
        int kind = in.octet();
        long bytes = switch (kind) {
            case 127, 126, 121, 120 -> 0;
            case 125 -> {
                long _ = in.signed();
                yield NUMBER;
            }
            case 124, 123, 122 -> {
                long _ = in.big(kind == 124 ? 4 : 8);
                yield kind == 122 ? BIG_NUMBER : NUMBER;
            }
            case 119, 116 -> ofString(in);
            case 118 -> MAP + ofContent(in, depth, true);
            case 117 -> LIST + ofContent(in, depth, false);
            default -> throw corrupt("unknown kind of value " + kind);
        };
        return ELEMENT + bytes;
    }

    private static long ofContent(ByteInput in, int depth, boolean hasKeys) {
        long bytes = 0;
        for (int left = in.size(); left > 0; left--) {
            bytes += hasKeys ? ENTRY + ofString(in) : 0;
            bytes += ofValue(in, depth + 1);
        }
        return bytes;
    }
}
