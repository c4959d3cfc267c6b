// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recorded removal from a text or a list.
 *
 * @param place the elements before and after it
 * @param names the removed elements
 * @param units their units
 * @param isTyped whether they are characters that were removed one by one
 */
record Removed(Cursor place, Names names, Object units, boolean isTyped) implements Step.Spliced {

    /** Records elements that are about to be removed. */
    static Removed from(Order order, int from, int to) {
        Object units = order.units(from, to);
        return new Removed(
                Cursors.around(order, from, to, false),
                Names.in(order, from, to),
                units,
                Keystroke.of(units) != Keystroke.NONE);
    }

    @Override
    public boolean isContinuedBy(Step.Spliced change) {
        return isTyped
                && change instanceof Removed next
                && next.isTyped
                && (follows(next) || next.names.first().equals(place.next()));
    }

    private boolean follows(Removed other) {
        return other.names.last().equals(place.previous());
    }

    @Override
    public Removed and(Step.Spliced change) {
        Removed next = (Removed) change;
        return follows(next) ? joined(next, this) : joined(this, next);
    }

    private static Removed joined(Removed one, Removed other) {
        Object all = new char[one.weight() + other.weight()];
        System.arraycopy(one.units, 0, all, 0, one.weight());
        System.arraycopy(other.units, 0, all, one.weight(), other.weight());
        Cursor around = new Cursor(one.place.index(), false, one.place.previous(), other.place.next());
        return new Removed(around, one.names.and(other.names), all, true);
    }

    @Override
    public int weight() {
        return Content.length(units);
    }

    /* the elements are still there if the removal was made in a copy that was discarded */
    @Override
    public boolean canRevert(Order order) {
        Place first = order.find(names.first().replica(), names.first().counter());
        return first == null || order.isRemoved(first);
    }

    @Override
    public @Nullable Renaming revert(OrderedCrdt<?> sequence, Reversal reversal) {
        Order order = sequence.order();
        if (!canRevert(order)) {
            return null;
        }
        List<Names.Range> copies = new ArrayList<>(1);
        int restored = 0;
        Restoration restoration = new Restoration(order, this, reversal);
        for (Restoration.Piece piece : restoration.pieces()) {
            sequence.insertUnits(
                    sequence.settled(piece.index() + restored), part(order.content, restored, piece.count()));
            copies.addAll(((Inserted) reversal.reverse.last()).names().ranges());
            restored += piece.count();
        }
        reversal.replacement = null;
        return new Renaming(names, new Names(copies), restoration.isAtTombstones());
    }

    private Object part(Content content, int from, int count) {
        if (count == weight()) {
            return units;
        }
        Object part = content.make(count);
        System.arraycopy(units, from, part, 0, count);
        return part;
    }

    @Override
    public Step.Change renamed(Renaming renaming) {
        return new Removed(renaming.of(place), renaming.of(names), units, isTyped);
    }
}
