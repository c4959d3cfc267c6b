// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.ReplicaId;

/** Iterates over a range of the visible elements of an order, run by run. Leaves without visible elements cost nothing. */
final class VisibleRuns {

    private final Order order;
    private final int end;
    private int index;
    private Leaf leaf;
    private int run;
    private int offset;

    /** Starts at an index, which must be that of an element. */
    VisibleRuns(Order order, int from, int to) {
        this.order = order;
        index = from;
        end = to;
        leaf = seek();
    }

    private Leaf seek() {
        Place place = order.at(index);
        run = place.run();
        offset = place.offset();
        return order.leaf(place.leaf());
    }

    boolean isThere() {
        return index < end;
    }

    int index() {
        return index;
    }

    ReplicaId origin() {
        return order.authors().origin(leaf.name(run));
    }

    long number() {
        return Authors.numberOf(leaf.name(run)) + offset;
    }

    /** Returns how many elements of the range remain in the current run. */
    int left() {
        return Math.min(end - index, leaf.length(run) - offset);
    }

    /** Advances by at most {@link #left} elements. */
    void skip(int count) {
        index += count;
        offset += count;
        if (index < end && offset == leaf.length(run)) {
            offset = 0;
            do {
                run++;
            } while (run < leaf.size() && leaf.isRemoved(run));
            if (run == leaf.size()) {
                leaf = seek();
            }
        }
    }
}
