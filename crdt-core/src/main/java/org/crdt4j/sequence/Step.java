// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The changes that are undone together. A step does not change once it is in a history. */
final class Step {

    /* Typing and deleting extend a step by merging its last change with the next one, which copies both. Beyond this weight, the next
     * change begins a new part instead. */
    private static final int MAX_MERGED = 32;

    private final List<Change> changes = new ArrayList<>(1);
    private @Nullable Step earlierPart;

    /* the number of renamings in the history that the changes reflect */
    private int renamings;

    /** A recorded change. The object that made it knows how to revert it. */
    interface Change {

        /** Returns this change with the new names of elements that were inserted again. */
        default Change renamed(Renaming renaming) {
            return this;
        }

        /** Returns whether this change only accompanies an insert or a removal, and is no action of the user. */
        default boolean isSideEffect() {
            return false;
        }
    }

    /** An insert or a removal in a text or a list. */
    sealed interface Spliced extends Change permits Inserted, Removed {

        /** Returns whether reverting this change would have an effect. */
        boolean canRevert(Order order);

        /** Reverts this change, and returns the new names of restored elements, if any. */
        @Nullable
        Renaming revert(OrderedCrdt<?> sequence, Reversal reversal);

        /** Returns whether the next change continues typing or deleting. */
        boolean isContinuedBy(Spliced next);

        /** Returns this change merged with one that continues it. */
        Spliced and(Spliced next);

        /** Returns the cost of merging this change. */
        int weight();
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

    boolean isEmpty() {
        return changes.isEmpty();
    }

    Change last() {
        return changes.get(changes.size() - 1);
    }

    /** Forgets the changes from an index on, which were discarded. */
    void truncate(int index) {
        changes.subList(index, changes.size()).clear();
    }

    /** Records the ends of marks as they were before the changes from an index on. They are restored after those changes are reverted. */
    void keepEnds(int index, MarkEnds ends) {
        if (!ends.marks().isEmpty()) {
            changes.add(index, ends);
        }
    }

    /** Ends the recording, at a time when the history has these renamings. */
    void complete(Renamings present) {
        renamings = present.size();
    }

    /** Returns the renamings that the changes do not reflect. */
    Renaming renamingIn(Renamings present) {
        return present.after(renamings);
    }

    /** Returns this step with all renamings applied, for a history that forgets them. */
    Step settled(Renamings present) {
        Renaming renaming = renamingIn(present);
        Step settled = new Step();
        forEachBackwards(change -> settled.add(change.renamed(renaming)));
        Collections.reverse(settled.changes);
        return settled;
    }

    void forEachBackwards(Consumer<Change> action) {
        for (Step part = this; part != null; part = part.earlierPart) {
            for (int index = part.changes.size() - 1; index >= 0; index--) {
                action.accept(part.changes.get(index));
            }
        }
    }

    /** Returns whether a change of this step meets a condition. */
    boolean has(Predicate<Change> condition) {
        for (Step part = this; part != null; part = part.earlierPart) {
            if (part.changes.stream().anyMatch(condition)) {
                return true;
            }
        }
        return false;
    }

    /** Includes the step that was recorded just before in this new one if this continues typing or deleting, and returns whether it did. */
    boolean absorbs(Step before) {
        Spliced one = before.onlyEdit(true);
        Spliced next = onlyEdit(false);
        if (one == null || next == null || !one.isContinuedBy(next)) {
            return false;
        }
        if (one.weight() + before.size() > MAX_MERGED
                || !(before.last() instanceof Spliced && last() instanceof Spliced)) {
            earlierPart = before;
            return true;
        }
        changes.set(size() - 1, one.and(next));
        if (before.size() > 1) {
            changes.addAll(0, before.changes.subList(0, before.size() - 1));
        }
        earlierPart = before.earlierPart;
        return true;
    }

    /* Returns null unless this part has one insert or removal, and otherwise only side effects. The first key of a word may replace a selection. */
    private @Nullable Spliced onlyEdit(boolean mayReplace) {
        Spliced found = null;
        for (int index = 0; index < size(); index++) {
            Change change = changes.get(index);
            if (found == null && change instanceof Spliced spliced) {
                found = spliced;
            } else if (mayReplace
                    && found instanceof Removed selection
                    && change instanceof Inserted key
                    && Objects.equals(key.previous(), selection.place().previous())) {
                found = key;
            } else if (!change.isSideEffect()) {
                return null;
            }
        }
        return found;
    }
}
