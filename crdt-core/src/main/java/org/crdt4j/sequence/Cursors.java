// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.Dot;

/** Makes cursors, and finds their places again. */
final class Cursors {

    static final int GONE = -1;

    private Cursors() {}

    /** Refuses an index that is not between two elements or at one of the ends. */
    static void checkPlace(int index, int length) {
        if (index < 0 || index > length) {
            throw new IndexOutOfBoundsException("index " + index + " is not between 0 and the length " + length);
        }
    }

    /** A cursor around a part, which may be empty: between the elements before and after it. */
    static Cursor around(Order order, int from, int to, boolean staysBefore) {
        return new Cursor(
                from,
                staysBefore,
                from == 0 ? null : nameAt(order, from - 1),
                to == order.length() ? null : nameAt(order, to));
    }

    static Dot nameAt(Order order, int index) {
        Place place = order.at(index);
        return order.run(place).dot(place.offset());
    }

    /** Finds the places beside elements by their names, {@link #GONE} if one is not here. */
    interface Neighbours {

        int after(Dot name);

        int before(Dot name);
    }

    /** Where a cursor stands now. */
    static int indexOf(Order order, Cursor cursor) {
        return indexOf(order.length(), cursor, new Neighbours() {
            @Override
            public int after(Dot name) {
                Place place = order.find(name.replica(), name.counter());
                return place == null
                        ? GONE
                        : order.indexOf(place) + (order.run(place).removed() ? 0 : 1);
            }

            @Override
            public int before(Dot name) {
                Place place = order.find(name.replica(), name.counter());
                return place == null ? GONE : order.indexOf(place);
            }
        });
    }

    static int indexOf(int length, Cursor cursor, Neighbours present) {
        Dot previous = cursor.previous();
        Dot next = cursor.next();
        int after = previous == null ? 0 : present.after(previous);
        int before = next == null ? length : present.before(next);
        int first = cursor.staysBefore() ? before : after;
        if (first >= 0) {
            return first;
        }
        int second = cursor.staysBefore() ? after : before;
        /* the start and the end are always there, but say little of a place that was next to them and is gone */
        Dot other = cursor.staysBefore() ? previous : next;
        return second >= 0 && other != null ? second : Math.min(cursor.index(), length);
    }
}
