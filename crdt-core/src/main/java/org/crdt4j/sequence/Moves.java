// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.MutableCausalContext;

/**
 * The moves that a store has notes of. With them, a removal reaches the copies that were made concurrently: see the overview of this package.
 *
 * @param all the moves, in no order
 */
record Moves(List<Move> all) {

    /* A store does not say who has removed an element. But if one side of a join has it as removed and knows no move of it, a user has.
     * So no state may have the removal of a move before its note: see `undoneIn`. */

    static final Moves NONE = new Moves(List.of());

    static Moves in(Elements elements) {
        List<Span> spans = elements.spans();
        List<Move> found = null;
        for (int index = 0; index + Move.NOTE <= spans.size(); index++) {
            Move move = Move.at(spans, index);
            if (move != null) {
                found = found == null ? new ArrayList<>() : found;
                found.add(move);
            }
        }
        return found == null ? NONE : new Moves(found);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    Moves and(Moves others) {
        return others.isEmpty()
                ? this
                : new Moves(Stream.concat(all.stream(), others.all.stream()).toList());
    }

    Moves unknownTo(DotCover seen) {
        return isEmpty()
                ? this
                : new Moves(
                        all.stream().filter(move -> !seen.covers(move.note())).toList());
    }

    CausalContext originals() {
        return namesOf(Move::originalNames);
    }

    CausalContext notes() {
        return namesOf(Move::noteNames);
    }

    private CausalContext namesOf(Function<Move, CausalContext> part) {
        MutableCausalContext names = new MutableCausalContext();
        all.forEach(move -> names.addAll(part.apply(move)));
        return names.snapshot();
    }

    /**
     * Returns the copies that have to be removed after a join: those whose originals a user has removed, and the second ones of elements
     * that were put back twice.
     *
     * @param mine the elements to which these moves belong, before the join
     * @param others the moves of the other side
     * @param saysAll whether the other side is complete
     */
    CausalContext obsoleteCopies(
            Supplier<Elements> mine, Elements theirs, Moves others, boolean saysAll, JoinScope scope) {
        Moves fresh = others.unknownTo(scope.mine());
        MutableCausalContext copies = new MutableCausalContext();
        if (!fresh.isEmpty()) {
            fresh.addCopiesOf(mine.get().goneOf(fresh.originals(), scope.mine()).minus(originals()), copies);
            fresh.all.forEach(move -> addSecondCopies(move, copies));
        }
        /* Only a state tells what its sender knows. A push names what it removes; the removed elements in it may be there for other reasons. */
        DotCover senderSaw = scope.stateSeen();
        if (senderSaw != null || saysAll || !theirs.removedElsewhere().isEmpty()) {
            Moves missed = senderSaw == null ? this : unknownTo(senderSaw);
            CausalContext gone = theirs.goneOf(missed.originals(), saysAll ? scope.theirs() : DotCover.NONE);
            gone = senderSaw == null ? gone.minus(theirs.removed()) : gone;
            missed.addCopiesOf(gone.minus(others.originals()), copies);
        }
        return and(fresh).withLaterCopies(copies);
    }

    private void addCopiesOf(CausalContext names, MutableCausalContext copies) {
        all.forEach(move -> move.addCopiesOf(names, copies));
    }

    /* the copy with the smaller name stays */
    private void addSecondCopies(Move fresh, MutableCausalContext copies) {
        for (Move known : all) {
            if (known.originals().overlaps(fresh.originals())) {
                boolean isFirst = known.note().compareTo(fresh.note()) < 0;
                (isFirst ? fresh : known).addCopiesOf((isFirst ? known : fresh).originalNames(), copies);
            }
        }
    }

    /* The limit ends a cycle, which only a faulty peer sends. */
    private CausalContext withLaterCopies(MutableCausalContext copies) {
        CausalContext followed = CausalContext.empty();
        for (int turn = 0; turn < all.size() && !followed.equals(copies.snapshot()); turn++) {
            followed = copies.snapshot();
            addCopiesOf(followed, copies);
        }
        return copies.snapshot();
    }

    /** Returns the notes and originals that a compaction keeps, since a removal may still come for a visible copy, however late. */
    CausalContext neededIn(Elements elements) {
        if (isEmpty()) {
            return CausalContext.empty();
        }
        CausalContext removed = undoneIn(elements).goneOf(namesOf(Move::copyNames), (origin, number) -> true);
        Moves alive = new Moves(
                all.stream().filter(move -> !removed.covers(move.copyNames())).toList());
        return alive.notes().join(alive.originals());
    }

    /** Returns those of some elements that are visible, with the visible copies in the places of their originals. */
    List<Names.Range> visibleIn(Order order, Names names) {
        List<Names.Range> visible = new ArrayList<>();
        for (Names.Range range : names.ranges()) {
            long[] number = {range.first()};
            new Names(List.of(range)).forEachRun(order, (place, count) -> {
                Names.Range part = new Names.Range(range.origin(), number[0], count);
                number[0] += count;
                if (place != null && !order.isRemoved(place)) {
                    visible.add(part);
                } else {
                    all.stream()
                            .filter(move -> move.originals().overlaps(part))
                            .sorted(Comparator.comparingLong(
                                    move -> move.originals().first()))
                            .forEach(move -> visible.addAll(move.copiesOf(part).visibleIn(order)));
                }
            });
        }
        return visible;
    }

    /** Returns some elements with the originals of visible copies visible again, so that they can be sent ahead of the notes. */
    Elements undoneIn(Elements elements) {
        Elements undone = isEmpty() ? elements : elements.copy();
        boolean isChanged = true;
        for (int turn = 0; turn < all.size() && isChanged; turn++) {
            isChanged = false;
            for (Move move : all) {
                isChanged |= undone.revive(move.originals(), move.copy());
            }
        }
        return undone;
    }
}
