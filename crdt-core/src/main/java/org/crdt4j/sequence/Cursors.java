// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.stream.Stream;
import org.crdt4j.causality.Dot;

/** Creates cursors and resolves them to indexes. */
final class Cursors {

    static final int GONE = -1;

    private Cursors() {}

    /** Refuses an index that is not between two elements or at one of the ends. */
    static void checkPlace(int index, int length) {
        if (index < 0 || index > length) {
            throw new IndexOutOfBoundsException("index " + index + " is not between 0 and the length " + length);
        }
    }

    /** Returns a cursor whose neighbours are the elements before and after a range, which may be empty. */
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

    /** Returns whether an order has an element beside a cursor, or the cursor is at one of its ends. */
    static boolean hasNeighbour(Order order, Cursor cursor) {
        return Stream.of(cursor.previous(), cursor.next())
                .anyMatch(name -> name == null || order.find(name.replica(), name.counter()) != null);
    }

    /** Finds the index before or after an element, or {@link #GONE} if it is absent. */
    interface Neighbours {

        int after(Dot name);

        int before(Dot name);
    }

    /** Returns the current index of a cursor. */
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
        /* the start and the end always exist, so the original index is a better guess than they are */
        Dot other = cursor.staysBefore() ? previous : next;
        return second >= 0 && other != null ? second : Math.min(cursor.index(), length);
    }
}
