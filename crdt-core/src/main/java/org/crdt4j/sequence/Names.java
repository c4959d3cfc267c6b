// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

        private Range upTo(long high) {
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

    /** The new names of elements that were inserted again, possibly several times. */
    static final class Renaming {

        /** Consecutive names that were replaced by those from {@code first} on. */
        private record Move(Range old, Dot first, int turn) {}

        /* By the first old name. A name follows only moves of ascending turns, since numbers are reused after a rollback, which could
         * form a cycle. */
        private final TreeMap<Dot, Move> moves = new TreeMap<>();
        private int turns;

        /** Creates a renaming that changes nothing. */
        Renaming() {}

        /** Creates a renaming that gives elements consecutive names, from {@code first} on. */
        Renaming(Names old, Dot first) {
            long next = first.counter();
            for (Range range : old.ranges) {
                moves.put(new Dot(range.origin, range.first), new Move(range, new Dot(first.replica(), next), 0));
                next += range.length;
            }
            turns = 1;
        }

        /** Adds a renaming that applies after this one. */
        void add(Renaming later) {
            later.moves.forEach((name, move) -> moves.put(name, new Move(move.old, move.first, turns + move.turn)));
            turns += later.turns;
        }

        boolean isEmpty() {
            return moves.isEmpty();
        }

        /** Returns the old names, ascending. */
        Names old() {
            return new Names(moves.values().stream().map(Move::old).toList());
        }

        @Nullable
        Dot of(@Nullable Dot dot) {
            if (dot == null) {
                return null;
            }
            Range renamed = prefixOf(new Range(dot.replica(), dot.counter(), 1));
            return new Dot(renamed.origin, renamed.first);
        }

        Names of(Names names) {
            List<Range> renamed = new ArrayList<>();
            for (Range range : names.ranges) {
                for (int done = 0; done < range.length; ) {
                    Range part = prefixOf(new Range(range.origin, range.first + done, range.length - done));
                    append(renamed, part);
                    done += part.length;
                }
            }
            return new Names(renamed);
        }

        /* returns the new names of a prefix of a range that stays consecutive */
        private Range prefixOf(Range range) {
            Range now = range;
            for (int turn = 0; ; ) {
                Dot name = new Dot(now.origin, now.first);
                Map.Entry<Dot, Move> floor = moves.floorEntry(name);
                Move move = floor == null ? null : floor.getValue();
                if (move == null || !move.old.origin.equals(now.origin) || move.old.last() < now.first) {
                    Dot next = moves.higherKey(name);
                    return next == null || !next.replica().equals(now.origin) ? now : now.upTo(next.counter() - 1);
                }
                now = now.upTo(move.old.last());
                if (move.turn < turn) {
                    return now;
                }
                now = new Range(move.first.replica(), move.first.counter() + now.first - move.old.first, now.length);
                turn = move.turn + 1;
            }
        }
    }
}
