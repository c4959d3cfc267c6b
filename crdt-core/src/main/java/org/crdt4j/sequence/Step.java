// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/** The changes that are undone together. */
final class Step {

    /* Undoing a removal inserts new elements. All steps must then refer to these. Renamings are deferred until the step is used or
     * they outnumber its changes, so that a small undo does not pay for a large step beside it. */

    private final List<Change> changes = new ArrayList<>(1);
    private Names.@Nullable Renaming deferred;
    private int renamings;

    /** A recorded change. The object that made it knows how to revert it. */
    interface Change {

        /** Returns this change with the new names of elements that were inserted again. */
        default Change renamed(Names.Renaming renaming) {
            return this;
        }
    }

    /** An insert or a removal in a text or a list. */
    sealed interface Spliced extends Change {

        Names.@Nullable Renaming revert(OrderedCrdt<?> sequence, Step reverse);
    }

    static IllegalArgumentException foreign() {
        return new IllegalArgumentException(
                "this history belongs to another kind of object: use a separate history for each object");
    }

    void add(Change change) {
        changes.add(change);
    }

    int size() {
        return changes.size();
    }

    /** Records the ends of marks as they were before the changes from an index on. They are restored after those changes are reverted. */
    void keepEnds(int index, MarkEnds ends) {
        if (!ends.marks().isEmpty()) {
            changes.add(index, ends);
        }
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Records new names in a complete step. */
    void rename(Names.Renaming renaming) {
        if (deferred == null) {
            deferred = new Names.Renaming();
        }
        deferred.add(renaming);
        if (++renamings >= changes.size()) {
            settle();
        }
    }

    private void settle() {
        Names.Renaming renaming = deferred;
        if (renaming != null) {
            changes.replaceAll(change -> change.renamed(renaming));
            deferred = null;
            renamings = 0;
        }
    }

    /** Reverts the changes, the last one first. That is recorded in {@code reverse}, and the new names in {@code renamed}. */
    void revert(EditableCrdt<?, ?> live, Step reverse, Names.Renaming renamed) {
        settle();
        for (int index = changes.size() - 1; index >= 0; index--) {
            Change change = changes.get(index);
            Names.Renaming renaming = live.revert(renamed.isEmpty() ? change : change.renamed(renamed), reverse);
            if (renaming != null) {
                renamed.add(renaming);
            }
        }
    }

    /** Records elements that were just inserted. */
    void inserted(Order order, int index, ReplicaId origin, long first, Object units) {
        Dot previous = index == 0 ? null : Cursors.nameAt(order, index - 1);
        int length = Content.length(units);
        boolean goesOn = units instanceof char[] text && !Character.isWhitespace(text[0]);
        boolean endsWord = !(units instanceof char[] text) || Character.isWhitespace(text[length - 1]);
        changes.add(new Inserted(previous, Names.of(origin, first, length), goesOn, endsWord));
    }

    /** Records elements that are about to be removed. */
    void removing(Order order, int from, int to) {
        Cursor place = Cursors.around(order, from, to, false);
        changes.add(new Removed(place, Names.in(order, from, to), order.units(from, to)));
    }

    /** Merges the next step into this one if it continues typing or deleting, and returns whether it did. */
    boolean takes(Step next) {
        if (!isSingleEdit() || !next.isSingleEdit()) {
            return false;
        }
        settle();
        Change mine = changes.get(size() - 1);
        Change theirs = next.changes.get(next.size() - 1);
        Change both = null;
        if (mine instanceof Inserted one && theirs instanceof Inserted other) {
            both = one.and(other);
        } else if (mine instanceof Removed one && theirs instanceof Removed other) {
            both = one.and(other);
        }
        if (both != null) {
            changes.set(size() - 1, both);
            changes.addAll(size() - 1, next.changes.subList(0, next.size() - 1));
        }
        return both != null;
    }

    private boolean isSingleEdit() {
        return size() == 1 || changes.subList(0, size() - 1).stream().allMatch(MarkEnds.class::isInstance);
    }

    private record Inserted(@Nullable Dot previous, Names names, boolean isWithinWord, boolean endsWord)
            implements Spliced {

        private @Nullable Inserted and(Inserted next) {
            boolean isSameWord = !endsWord || !next.isWithinWord;
            return isSameWord && names.last().equals(next.previous)
                    ? new Inserted(previous, names.and(next.names), isWithinWord, next.endsWord)
                    : null;
        }

        @Override
        public Names.@Nullable Renaming revert(OrderedCrdt<?> sequence, Step reverse) {
            TreeMap<Integer, Integer> parts = new TreeMap<>();
            names.ranges().forEach(range -> addVisible(sequence.order(), range, parts));
            parts.descendingMap().forEach(sequence::removeUnits);
            return null;
        }

        /* adds the maximal ranges of indexes at which these elements are still visible */
        private static void addVisible(Order order, Names.Range range, TreeMap<Integer, Integer> parts) {
            for (long low = range.first(); low <= range.last(); ) {
                Place place = order.find(range.origin(), low);
                if (place == null) {
                    low = order.endOfGap(range.origin(), low, range.last()) + 1;
                    continue;
                }
                Run run = order.run(place);
                int count = (int) Math.min(range.last() - low + 1, run.length() - place.offset());
                if (!run.removed()) {
                    int from = order.indexOf(place);
                    Integer next = parts.remove(from + count);
                    int end = next == null ? from + count : next;
                    var before = parts.lowerEntry(from);
                    parts.put(before != null && before.getValue() == from ? before.getKey() : from, end);
                }
                low += count;
            }
        }

        @Override
        public Change renamed(Names.Renaming renaming) {
            return new Inserted(renaming.of(previous), renaming.of(names), isWithinWord, endsWord);
        }
    }

    private record Removed(Cursor place, Names names, Object units) implements Spliced {

        private @Nullable Removed and(Removed next) {
            if (!(units instanceof char[])) {
                return null;
            }
            if (next.names.last().equals(place.previous())) {
                return joined(next, this);
            }
            return next.names.first().equals(place.next()) ? joined(this, next) : null;
        }

        private static Removed joined(Removed one, Removed other) {
            int length = Content.length(one.units);
            Object all = new char[length + Content.length(other.units)];
            System.arraycopy(one.units, 0, all, 0, length);
            System.arraycopy(other.units, 0, all, length, Content.length(other.units));
            Cursor around = new Cursor(one.place.index(), false, one.place.previous(), other.place.next());
            return new Removed(around, one.names.and(other.names), all);
        }

        @Override
        public Names.@Nullable Renaming revert(OrderedCrdt<?> sequence, Step reverse) {
            Place first =
                    sequence.order().find(names.first().replica(), names.first().counter());
            if (first != null && !sequence.order().run(first).removed()) {
                return null; // the removal was rolled back
            }
            sequence.insertUnits(sequence.indexOf(place), units);
            Names inserted = ((Inserted) reverse.changes.get(reverse.changes.size() - 1)).names;
            return new Names.Renaming(names, inserted.first());
        }

        @Override
        public Change renamed(Names.Renaming renaming) {
            Cursor moved = new Cursor(
                    place.index(), place.staysBefore(), renaming.of(place.previous()), renaming.of(place.next()));
            return new Removed(moved, renaming.of(names), units);
        }
    }
}
