// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Map;
import java.util.Objects;
import org.crdt4j.causality.Dot;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * A mark on a range of a {@link RichText}. Its ends are attached to characters, and move with them.
 *
 * @param name the name, such as "bold"
 * @param value the value, null if this removes the marks with that name
 * @param first the first character of the range
 * @param end the character at which it ends, null for the end of the text
 * @param includesEnd whether that character is the last of the range; otherwise the range ends before it, and grows
 */
public record Mark(
        String name,
        @Nullable Object value,
        Dot first,
        @Nullable Dot end,
        boolean includesEnd) {

    /* The encoding of the end: none, the character after the range, or its last character. */
    private static final int OPEN = 0;
    private static final int BEFORE = 1;
    private static final int AFTER = 2;

    /** Returns whether a text has the characters at both ends. */
    boolean isPlacedIn(Order order) {
        return startIn(order) >= 0 && endIn(order) >= 0;
    }

    /** Returns the index at which this mark begins, or -1 if its first character is absent. */
    int startIn(Order order) {
        return indexOf(Boundary.startOf(this), order);
    }

    /** Returns the index at which this mark ends, or -1 if the character there is absent. */
    int endIn(Order order) {
        Boundary last = Boundary.endOf(this);
        return last == null ? order.length() : indexOf(last, order);
    }

    private static int indexOf(Boundary boundary, Order order) {
        Boundary.Point point = boundary.in(order);
        return point == null ? -1 : point.index(order);
    }

    /** Returns whether this mark, whose ends are in a text, hides an older one completely, including text that is inserted later. */
    boolean covers(Mark older, Order order) {
        Boundary.Point oldStart =
                name.equals(older.name) ? Boundary.startOf(older).in(order) : null;
        if (oldStart == null || oldStart.compareTo(Boundary.startOf(this).placedIn(order)) < 0) {
            return false;
        }
        Boundary last = Boundary.endOf(this);
        Boundary oldLast = Boundary.endOf(older);
        Boundary.Point oldEnd = oldLast == null ? null : oldLast.in(order);
        return last == null || (oldEnd != null && oldEnd.compareTo(last.placedIn(order)) <= 0);
    }

    /**
     * Returns a mark of the same characters after all were renamed, or null if it covers no character.
     *
     * @param order the characters by their old names
     * @param names the new names of the visible characters
     */
    @Nullable
    Mark renamed(Order order, Map<SequenceUnion.Element, Dot> names) {
        int from = startIn(order);
        int to = endIn(order);
        if (from < 0 || from >= to) {
            return null;
        }
        int last = includesEnd ? to - 1 : to;
        return new Mark(
                name,
                value,
                Objects.requireNonNull(names.get(SequenceUnion.elementAt(order, from))),
                last == order.length() ? null : names.get(SequenceUnion.elementAt(order, last)),
                includesEnd);
    }

    /** Returns this mark with the new names of characters that were inserted again. */
    Mark renamed(Renaming renaming) {
        return new Mark(name, value, Objects.requireNonNull(renaming.of(first)), renaming.of(end), includesEnd);
    }

    static WireFormat<Mark> format() {
        return new WireFormat<>() {
            @Override
            public void write(Mark mark, WireOutput out) {
                out.writeValue(mark.name);
                out.writeCount(mark.value == null ? 0 : 1);
                if (mark.value != null) {
                    out.writeValue(mark.value);
                }
                out.writeDot(mark.first.replica(), mark.first.counter());
                out.writeCount(mark.end == null ? OPEN : mark.includesEnd ? AFTER : BEFORE);
                if (mark.end != null) {
                    out.writeDot(mark.end.replica(), mark.end.counter());
                }
            }

            @Override
            public Mark read(WireInput in) {
                if (!(in.readValue() instanceof String name)) {
                    throw WireInput.corrupt("a mark without a name");
                }
                Object value = in.readFlag() ? in.readValue() : null;
                Dot first = in.readDot(Dot::new);
                long end = in.readCount();
                if (end > AFTER) {
                    throw WireInput.corrupt("a mark with the unknown end " + end);
                }
                return new Mark(name, value, first, end == OPEN ? null : in.readDot(Dot::new), end == AFTER);
            }
        };
    }
}
