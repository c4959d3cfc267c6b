// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.jspecify.annotations.Nullable;

/**
 * A position between two elements of a {@link Text} or a {@link Sequence} that is not affected by edits elsewhere. It is an immutable
 * value: all replicas resolve it to the same position, and it can be sent and stored as a string.
 *
 * <p>A cursor is attached to one of its two neighbours. If that element is removed, the cursor stays where it was. That holds after
 * any time, unless the application has chosen to forget the tombstones of removed elements. Once the tombstone is gone, the other neighbour is used, and
 * after that the original index. {@code compact(versions)} keeps the tombstones of the last 128 deletions, and those of the last 256 cursors that
 * were used since the replica started.
 */
public final class Cursor {

    private static final String NAME = "([0-9a-f]{1,16})(?:\\.(\\d{1,10}))?:(\\d{1,19})";
    private static final Pattern SINGLE = Pattern.compile(NAME);
    private static final Pattern FORM = Pattern.compile("(\\d{1,10})([<>])(?:" + NAME + ")?,(?:" + NAME + ")?");

    private final int index;
    private final boolean staysBefore;
    private final @Nullable Dot previous;
    private final @Nullable Dot next;

    /**
     * Creates a cursor between two elements.
     *
     * @param index the number of elements before it
     * @param staysBefore whether it is attached to the next element instead of the previous one
     * @param previous the element before it, null for the start
     * @param next the element after it, null for the end
     */
    Cursor(int index, boolean staysBefore, @Nullable Dot previous, @Nullable Dot next) {
        this.index = index;
        this.staysBefore = staysBefore;
        this.previous = previous;
        this.next = next;
    }

    int index() {
        return index;
    }

    boolean staysBefore() {
        return staysBefore;
    }

    @Nullable
    Dot previous() {
        return previous;
    }

    @Nullable
    Dot next() {
        return next;
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws CorruptDataException if the string is not a cursor
     */
    public static Cursor parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw noCursor(text);
        }
        try {
            boolean staysBefore = parts.group(2).equals(">");
            return new Cursor(Integer.parseInt(parts.group(1)), staysBefore, name(parts, 3), name(parts, 6));
        } catch (IllegalArgumentException e) {
            throw noCursor(text);
        }
    }

    /** Parses the result of {@link Dot#toString}; returns null for any other string. */
    static @Nullable Dot nameOf(String text) {
        Matcher parts = SINGLE.matcher(text);
        try {
            return parts.matches() ? name(parts, 1) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static @Nullable Dot name(Matcher parts, int group) {
        if (parts.group(group) == null) {
            return null;
        }
        String incarnation = parts.group(group + 1);
        long id = Long.parseUnsignedLong(parts.group(group), 16);
        return new Dot(
                new ReplicaId(id, incarnation == null ? 0 : Integer.parseInt(incarnation)),
                Long.parseLong(parts.group(group + 2)));
    }

    private static CorruptDataException noCursor(String text) {
        String begin = text.substring(0, Math.min(text.length(), 100));
        return new CorruptDataException("'" + begin + "' is no cursor: pass the complete result of Cursor.toString()");
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Cursor other
                && index == other.index
                && staysBefore == other.staysBefore
                && Objects.equals(previous, other.previous)
                && Objects.equals(next, other.next);
    }

    @Override
    public int hashCode() {
        return Objects.hash(index, staysBefore, previous, next);
    }

    /** Returns a string of about 40 characters that {@link #parse} accepts. */
    @Override
    public String toString() {
        return index
                + (staysBefore ? ">" : "<")
                + (previous == null ? "" : previous)
                + ","
                + (next == null ? "" : next);
    }
}
