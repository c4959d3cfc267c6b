// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.function.IntConsumer;
import org.crdt4j.error.LimitExceededException;

/**
 * Counts the bytes that one call writes, and refuses the call before it can fill the heap. A change needs several times its size until it is
 * stored, and a lack of heap in the middle of it has to stop the replica. No peer depends on this limit, so it can follow the heap of each
 * process. Not thread-safe.
 */
public final class CallSize implements IntConsumer {

    /** The most bytes that one call may write. */
    public static final long LIMIT = Runtime.getRuntime().maxMemory() / 16;

    private long total;

    @Override
    public void accept(int bytes) {
        add(bytes);
    }

    /** Counts bytes, and throws a {@link LimitExceededException} if the call is then too large. */
    public void add(long bytes) {
        total += bytes;
        check(total);
    }

    /** Throws a {@link LimitExceededException} if so many bytes are too many for one call. */
    public static void check(long bytes) {
        if (bytes > LIMIT) {
            throw new LimitExceededException("one call or transaction may write up to " + LIMIT
                    + " bytes, which is a sixteenth of the heap: change less at once, or raise the heap with -Xmx");
        }
    }

    /** Returns about how many bytes a copy of an array, a buffer or a container takes, without the objects in it; 0 for any other value. */
    public static long bytesOf(Object value) {
        return switch (value) {
            case byte[] bytes -> bytes.length;
            case ByteBuffer buffer -> buffer.capacity();
            case CharSequence text -> text.length();
            case Collection<?> collection -> 4L * collection.size();
            case Map<?, ?> map -> 8L * map.size();
            default -> value.getClass().isArray() ? 4L * Array.getLength(value) : 0;
        };
    }

    /** Returns what counts of an edited text: if it is long, only the part from its first to its last difference. */
    public static CharSequence changedPart(String before, String after) {
        if (3L * after.length() <= LIMIT) {
            return after;
        }
        int common = Math.min(before.length(), after.length());
        int start = 0;
        while (start < common && before.charAt(start) == after.charAt(start)) {
            start++;
        }
        int tail = 0;
        while (start + tail < common
                && before.charAt(before.length() - 1 - tail) == after.charAt(after.length() - 1 - tail)) {
            tail++;
        }
        return CharBuffer.wrap(after, start, after.length() - tail);
    }

    /** Like {@link #check(long)}, for the characters of a text in UTF-8. */
    public static void check(CharSequence text) {
        long bytes = text.length();
        if (3 * bytes > LIMIT) {
            for (int index = 0; index < text.length() && bytes <= LIMIT; index++) {
                char unit = text.charAt(index);
                bytes += unit < 0x80 ? 0 : unit < 0x800 || Character.isSurrogate(unit) ? 1 : 2;
            }
            check(bytes);
        }
    }
}
