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

    private static void append(List<Range> ranges, Range next) {
        Range last = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (last != null && last.last() + 1 == next.first && last.origin.equals(next.origin)) {
            ranges.set(ranges.size() - 1, new Range(last.origin, last.first, last.length + next.length));
        } else {
            ranges.add(next);
        }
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

    /**
     * The new names of elements that were inserted again.
     *
     * @param old the old names
     * @param origin the replica that inserted them
     * @param first the number of the first; the others follow it
     */
    record Renaming(Names old, ReplicaId origin, long first) {

        @Nullable
        Dot of(@Nullable Dot dot) {
            if (dot == null) {
                return null;
            }
            long next = first;
            for (Range range : old.ranges) {
                if (dot.counter() >= range.first
                        && dot.counter() <= range.last()
                        && range.origin.equals(dot.replica())) {
                    return new Dot(origin, next + dot.counter() - range.first);
                }
                next += range.length;
            }
            return dot;
        }

        Names of(Names names) {
            List<Range> renamed = new ArrayList<>();
            for (Range range : names.ranges) {
                for (long low = range.first; low <= range.last(); ) {
                    Range part = of(range.origin, low, range.last());
                    append(renamed, part);
                    low += part.length;
                }
            }
            return new Names(renamed);
        }

        /* returns the new names of the longest prefix of a range that stays consecutive */
        private Range of(ReplicaId replica, long low, long high) {
            long next = first;
            long end = high;
            for (Range range : old.ranges) {
                if (range.origin.equals(replica) && range.last() >= low && range.first <= high) {
                    if (range.first <= low) {
                        int length = (int) (Math.min(high, range.last()) - low) + 1;
                        return new Range(origin, next + low - range.first, length);
                    }
                    end = Math.min(end, range.first - 1);
                }
                next += range.length;
            }
            return new Range(replica, low, (int) (end - low) + 1);
        }
    }
}
