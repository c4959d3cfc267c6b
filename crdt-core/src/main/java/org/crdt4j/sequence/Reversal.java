// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.Dot;
import org.jspecify.annotations.Nullable;

/** The undo or redo of one step, while it is being made. */
final class Reversal {

    /** Records the changes that revert the step. */
    final Step reverse = new Step();

    /** The new names of all elements that the history has restored since the step was made. */
    final Renaming since;

    /** The part of {@link #since} that this reversal has added. */
    final Renaming own = new Renaming();

    /** The elements of the insert that was reverted last. They may have replaced the elements that are restored next. */
    @Nullable
    Names replacement;

    /** The ends of marks that the step has recorded, by key. */
    final Map<String, MarkEnds.Ends> ends = new HashMap<>();

    /** The keys of the marks that the step has removed, and that are written again. */
    final Set<String> restoredMarks = new HashSet<>();

    Reversal(Renaming since) {
        this.since = since;
    }

    /** Reverts the changes of a step, the last one first. */
    void revert(Step step, EditableCrdt<?, ?> live) {
        step.forEachBackwards(change -> {
            Renaming renaming = live.revert(since.isEmpty() ? change : change.renamed(since), this);
            if (renaming != null) {
                since.add(renaming);
                own.add(renaming);
            }
        });
        live.complete(this);
    }

    /** Records that a mark is written again with other ends. */
    void moved(String key, Mark from, Mark to) {
        since.move(key, from, to);
        own.move(key, from, to);
    }

    /**
     * Returns the first index in a range whose element comes after a tombstone. An element that the history has restored is a copy, which may
     * lie anywhere among the tombstones around it, so the place of its original counts.
     */
    int indexOf(Place tombstone, Order order, int from, int to) {
        Place wanted = original(tombstone, order);
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (original(order.at(middle), order).isBefore(wanted)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Place original(Place place, Order order) {
        Dot name = since.original(order.dot(place));
        Place original = order.find(name.replica(), name.counter());
        return original == null ? place : original;
    }
}
