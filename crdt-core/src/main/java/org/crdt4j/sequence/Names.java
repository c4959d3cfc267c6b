// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * The names of adjacent elements, in their order.
 *
 * @param ranges the names, as ranges of consecutive ones
 */
record Names(List<Range> ranges) {

    /** Consecutive names. */
    record Range(ReplicaId origin, long first, int length) {

        long last() {
            return first + length - 1;
        }

        Dot name() {
            return new Dot(origin, first);
        }

        boolean overlaps(Range other) {
            return first <= other.last() && other.first <= last() && origin.equals(other.origin);
        }

        Range upTo(long high) {
            return high >= last() ? this : new Range(origin, first, (int) (high - first) + 1);
        }
    }

    static Names of(ReplicaId origin, long first, int length) {
        return new Names(List.of(new Range(origin, first, length)));
    }

    /** Returns the names of a range of visible elements. */
    static Names in(Order order, int from, int to) {
        List<Range> ranges = new ArrayList<>();
        for (int index = from; index < to; ) {
            Place place = order.at(index);
            Run run = order.run(place);
            int count = Math.min(to - index, run.length() - place.offset());
            append(ranges, new Range(run.origin(), run.first() + place.offset(), count));
            index += count;
        }
        return new Names(ranges);
    }

    /** Adds a range to others, as a part of the last one if it continues that. */
    static void append(List<Range> ranges, Range next) {
        Range last = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (last != null && last.last() + 1 == next.first && last.origin.equals(next.origin)) {
            ranges.set(ranges.size() - 1, new Range(last.origin, last.first, last.length + next.length));
        } else {
            ranges.add(next);
        }
    }

    /** Receives elements that are in one run of an order, or that are all absent from it. */
    interface RunConsumer {

        void accept(@Nullable Place first, int count);
    }

    /** Passes on where these elements are in an order. */
    void forEachRun(Order order, RunConsumer action) {
        for (Range range : ranges) {
            for (long low = range.first; low <= range.last(); ) {
                Place place = order.find(range.origin, low);
                long high = place == null
                        ? order.endOfGap(range.origin, low, range.last())
                        : Math.min(range.last(), order.run(place).last());
                action.accept(place, (int) (high - low) + 1);
                low = high + 1;
            }
        }
    }

    /** Returns those of these elements that are visible in an order, as ranges that are each in one of its runs. */
    List<Range> visibleIn(Order order) {
        List<Range> visible = new ArrayList<>();
        forEachRun(order, (place, count) -> {
            if (place != null && !order.isRemoved(place)) {
                Run run = order.run(place);
                visible.add(new Range(run.origin(), run.first() + place.offset(), count));
            }
        });
        return visible;
    }

    Names and(Names others) {
        List<Range> all = new ArrayList<>(ranges);
        others.ranges.forEach(range -> append(all, range));
        return new Names(all);
    }

    Dot first() {
        Range range = ranges.get(0);
        return new Dot(range.origin, range.first);
    }

    Dot last() {
        Range range = ranges.get(ranges.size() - 1);
        return new Dot(range.origin, range.last());
    }
}
