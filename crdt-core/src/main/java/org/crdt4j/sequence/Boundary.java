// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/**
 * A point beside a character at which marks begin or end. The natural order is that of the names, not that of the text.
 *
 * @param origin the author of the character
 * @param number its number
 * @param side what happens there
 */
record Boundary(ReplicaId origin, long number, Side side) implements Comparable<Boundary> {

    /** The boundaries of one character, in the order of the text. The character lies between the last two. */
    enum Side {
        END_BEFORE,
        START,
        END_AFTER
    }

    static Boundary startOf(Mark mark) {
        return new Boundary(mark.first().replica(), mark.first().counter(), Side.START);
    }

    /** Returns null for a mark that reaches to the end of the text. */
    static @Nullable Boundary endOf(Mark mark) {
        Dot end = mark.end();
        Side side = mark.includesEnd() ? Side.END_AFTER : Side.END_BEFORE;
        return end == null ? null : new Boundary(end.replica(), end.counter(), side);
    }

    /** Returns where this boundary is in a text, or null if its character is absent. */
    @Nullable
    Point in(Order order) {
        Place place = order.find(origin, number);
        return place == null ? null : new Point(place, side);
    }

    /** Returns where this boundary is in a text that has its character. */
    Point placedIn(Order order) {
        Point point = in(order);
        if (point == null) {
            throw new IllegalStateException("the character of " + this + " is missing");
        }
        return point;
    }

    @Override
    public int compareTo(Boundary other) {
        int byOrigin = origin == other.origin ? 0 : origin.compareTo(other.origin);
        int byNumber = byOrigin != 0 ? byOrigin : Long.compare(number, other.number);
        return byNumber != 0 ? byNumber : side.compareTo(other.side);
    }

    /** The location of a boundary in one version of a text, in the order of that text. */
    record Point(Place place, Side side) implements Comparable<Point> {

        /** Returns the number of visible characters before this point. */
        int index(Order order) {
            return order.indexOf(place) + (side == Side.END_AFTER && !order.isRemoved(place) ? 1 : 0);
        }

        /** Searches boundaries that are in the order of a text, with the result of {@link SortedTree#indexOf}. */
        int search(SortedTree<Boundary, ?> boundaries, Order order) {
            int low = 0;
            int high = boundaries.size() - 1;
            for (int middle = high;
                    low <= high;
                    middle = (low + high) >>> 1) { // the last first, as marks are often appended
                int sign = boundaries.keyAt(middle).placedIn(order).compareTo(this);
                if (sign == 0) {
                    return middle;
                } else if (sign < 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return -1 - low;
        }

        /** Returns the number of boundaries before this point. */
        int countBefore(SortedTree<Boundary, ?> boundaries, Order order) {
            int index = search(boundaries, order);
            return index < 0 ? -1 - index : index;
        }

        /** Returns the number of boundaries before this point and at it. */
        int countUpTo(SortedTree<Boundary, ?> boundaries, Order order) {
            int index = search(boundaries, order);
            return index < 0 ? -1 - index : index + 1;
        }

        @Override
        public int compareTo(Point other) {
            return place.equals(other.place) ? side.compareTo(other.side) : place.isBefore(other.place) ? -1 : 1;
        }
    }
}
