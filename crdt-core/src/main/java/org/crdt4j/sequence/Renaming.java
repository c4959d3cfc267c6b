// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.causality.Dot;
import org.crdt4j.sequence.Names.Range;
import org.jspecify.annotations.Nullable;

/** The new names of elements that were inserted again, possibly several times, and the marks that were moved to them. */
final class Renaming {

    /** Consecutive names that were replaced by those from {@code first} on. */
    private record Move(Range old, Dot first, int turn, boolean isInPlace) {}

    private record MarkMove(Mark from, Mark to) {}

    /* By the first old name. A name follows only moves of ascending turns, since a replica that was restored may reuse
     * numbers, which could form a cycle. */
    private final TreeMap<Dot, Move> moves = new TreeMap<>();
    private int turns;
    private final Map<String, MarkMove> marks = new TreeMap<>();

    /* the copies that have not taken the places of their originals */
    private final List<Range> displaced = new ArrayList<>(0);

    /* the same moves by the first new name, built on demand */
    private @Nullable TreeMap<Dot, Move> byCopy;

    /** Creates a renaming that changes nothing. */
    Renaming() {}

    /** Creates a renaming that gives elements the names of equally many copies, which may or may not take their places. */
    Renaming(Names old, Names copies, boolean isInPlace) {
        int copy = 0;
        int used = 0;
        for (Range range : old.ranges()) {
            for (int done = 0; done < range.length(); ) {
                Range next = copies.ranges().get(copy);
                int count = Math.min(range.length() - done, next.length() - used);
                put(new Move(
                        new Range(range.origin(), range.first() + done, count),
                        new Dot(next.origin(), next.first() + used),
                        0,
                        isInPlace));
                done += count;
                used = (used + count) % next.length();
                copy += used == 0 ? 1 : 0;
            }
        }
        turns = 1;
    }

    private void put(Move move) {
        moves.put(new Dot(move.old.origin(), move.old.first()), move);
        if (byCopy != null) {
            byCopy.put(move.first, move);
        }
        if (!move.isInPlace) {
            displaced.add(new Range(move.first.replica(), move.first.counter(), move.old.length()));
        }
    }

    /** Adds a renaming that applies after this one. */
    void add(Renaming later) {
        later.moves.values().forEach(move -> put(new Move(move.old, move.first, turns + move.turn, move.isInPlace)));
        turns += later.turns;
        later.marks.forEach((key, move) -> move(key, move.from, move.to));
    }

    /** Records that the mark under a key was written again with other ends. */
    void move(String key, Mark from, Mark to) {
        marks.put(key, new MarkMove(original(key, from), to));
    }

    /** Returns whether a mark is the result of a recorded move. */
    boolean hasMoved(String key, Mark mark) {
        MarkMove move = marks.get(key);
        return move != null && move.to.equals(mark);
    }

    /** Returns a mark as it was before the recorded moves. */
    Mark original(String key, Mark mark) {
        MarkMove move = marks.get(key);
        return move != null && move.to.equals(mark) ? move.from : mark;
    }

    Set<String> movedMarks() {
        return marks.keySet();
    }

    /** Returns whether an element is a copy that this renaming has recorded. */
    boolean isCopy(Dot name) {
        return moveTo(name) != null;
    }

    /** Returns the earliest element whose place a copy has taken, or the given one if there is none. */
    Dot original(Dot name) {
        return original(name, false);
    }

    /** Returns the earliest element that a copy stands for, wherever it was inserted. */
    Dot earliest(Dot name) {
        return original(name, true);
    }

    /** Returns the present names of the copies that have not taken the places of their originals. */
    Names displaced() {
        return of(new Names(displaced));
    }

    private Dot original(Dot name, boolean isAnywhere) {
        Dot now = name;
        int turn = turns;
        for (Move move = moveTo(now);
                move != null && (isAnywhere || move.isInPlace) && move.turn < turn;
                move = moveTo(now)) {
            now = new Dot(move.old.origin(), move.old.first() + now.counter() - move.first.counter());
            turn = move.turn;
        }
        return now;
    }

    private @Nullable Move moveTo(Dot name) {
        if (byCopy == null) {
            byCopy = new TreeMap<>();
            for (Move move : moves.values()) {
                byCopy.put(move.first, move);
            }
        }
        Map.Entry<Dot, Move> floor = byCopy.floorEntry(name);
        Move move = floor == null ? null : floor.getValue();
        return move != null
                        && move.first.replica().equals(name.replica())
                        && name.counter() - move.first.counter() < move.old.length()
                ? move
                : null;
    }

    boolean isEmpty() {
        return moves.isEmpty() && marks.isEmpty();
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
        return new Dot(renamed.origin(), renamed.first());
    }

    Cursor of(Cursor cursor) {
        return new Cursor(cursor.index(), cursor.staysBefore(), of(cursor.previous()), of(cursor.next()));
    }

    Names of(Names names) {
        List<Range> renamed = new ArrayList<>();
        for (Range range : names.ranges()) {
            for (int done = 0; done < range.length(); ) {
                Range part = prefixOf(new Range(range.origin(), range.first() + done, range.length() - done));
                Names.append(renamed, part);
                done += part.length();
            }
        }
        return new Names(renamed);
    }

    /* returns the new names of a prefix of a range that stays consecutive */
    private Range prefixOf(Range range) {
        Range now = range;
        for (int turn = 0; ; ) {
            Dot name = new Dot(now.origin(), now.first());
            Map.Entry<Dot, Move> floor = moves.floorEntry(name);
            Move move = floor == null ? null : floor.getValue();
            if (move == null || !move.old.origin().equals(now.origin()) || move.old.last() < now.first()) {
                Dot next = moves.higherKey(name);
                return next == null || !next.replica().equals(now.origin()) ? now : now.upTo(next.counter() - 1);
            }
            now = now.upTo(move.old.last());
            if (move.turn < turn) {
                return now;
            }
            now = new Range(move.first.replica(), move.first.counter() + now.first() - move.old.first(), now.length());
            turn = move.turn + 1;
        }
    }
}
