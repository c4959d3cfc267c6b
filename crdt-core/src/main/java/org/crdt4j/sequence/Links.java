// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.internal.SplitMix;
import org.jspecify.annotations.Nullable;

/**
 * The dots that identify the visible value of an order: one for the start of each maximal run of visible elements, and one for the end.
 * The number of each is a hash of the elements on both sides; otherwise texts that differ only in the order of their runs would have the
 * same fingerprint.
 */
final class Links {

    private Links() {}

    static void forEach(Order order, DotConsumer action) {
        forEach(order, 0, order.length(), action);
    }

    static void forEachChanged(Order before, Order after, DotConsumer gone, DotConsumer added) {
        for (Splices.Range range : Splices.ranges(before, after)) {
            forEach(before, range.from(), range.from() + range.removed(), gone);
            forEach(after, range.index(), range.index() + range.inserted(), added);
        }
    }

    /* passes on the links within a range of indexes and at both of its ends */
    private static void forEach(Order order, int from, int to, DotConsumer action) {
        if (order.length() == 0) {
            return;
        }
        VisibleRuns runs = new VisibleRuns(order, Math.max(0, from - 1), Math.min(order.length(), to + 1));
        ReplicaId origin = null;
        long last = 0;
        for (; runs.isThere(); runs.skip(runs.left())) {
            if (runs.index() >= from
                    && !(last + 1 == runs.number() && runs.origin().equals(origin))) {
                action.accept(runs.origin(), link(origin, last, runs.number()));
            }
            origin = runs.origin();
            last = runs.number() + runs.left() - 1;
        }
        if (origin != null && to == order.length()) {
            action.accept(origin, link(origin, last, 0));
        }
    }

    private static long link(@Nullable ReplicaId origin, long last, long next) {
        long before = origin == null ? 0 : last * SplitMix.GOLDEN + origin.id() + origin.incarnation();
        return (before * SplitMix.GOLDEN + next) * SplitMix.GOLDEN;
    }
}
