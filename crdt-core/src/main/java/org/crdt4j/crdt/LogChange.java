// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.causality.Dot;
import org.jspecify.annotations.Nullable;

/**
 * The change of a list of log entries: first the removals, then the insertions. An entry that moved is in both.
 *
 * @param <E> the logged items
 * @param removed the removed entries with their positions in the list before, ascending
 * @param inserted the inserted entries with their positions in the list after, ascending
 */
public record LogChange<E>(List<Placed<E>> removed, List<Placed<E>> inserted) {

    /** Copies both lists. */
    public LogChange {
        removed = List.copyOf(removed);
        inserted = List.copyOf(inserted);
    }

    /**
     * An entry and its position.
     *
     * @param <E> the logged items
     * @param position the index in the list, from 0
     * @param entry the entry
     */
    public record Placed<E>(int position, LogEntry<E> entry) {

        /** Checks the position and refuses null. */
        public Placed {
            Objects.checkIndex(position, Integer.MAX_VALUE);
            Objects.requireNonNull(entry, "entry");
        }
    }

    /**
     * Returns the change from one list to another, in linear time.
     *
     * @param <E> the logged items
     * @param before the entries before
     * @param after the entries after
     * @return the change, null if both lists have the same entries in the same order
     */
    public static <E> @Nullable LogChange<E> between(List<LogEntry<E>> before, List<LogEntry<E>> after) {
        Map<Dot, Integer> places = new HashMap<>();
        for (int position = 0; position < before.size(); position++) {
            places.put(before.get(position).dot(), position);
        }
        boolean[] kept = new boolean[before.size()];
        List<Placed<E>> inserted = new ArrayList<>();
        int lastKept = -1;
        for (int position = 0; position < after.size(); position++) {
            Integer place = places.get(after.get(position).dot());
            if (place != null && place > lastKept) {
                kept[place] = true;
                lastKept = place;
            } else {
                inserted.add(new Placed<>(position, after.get(position)));
            }
        }
        List<Placed<E>> removed = new ArrayList<>();
        for (int position = 0; position < kept.length; position++) {
            if (!kept[position]) {
                removed.add(new Placed<>(position, before.get(position)));
            }
        }
        return removed.isEmpty() && inserted.isEmpty() ? null : new LogChange<>(removed, inserted);
    }

    /**
     * Applies the change to a list, for instance the model of a user interface.
     *
     * @param items the items before the change; updated in place
     * @throws IndexOutOfBoundsException if the list does not match the state before the change
     */
    public void applyTo(List<? super E> items) {
        for (int index = removed.size() - 1; index >= 0; index--) {
            items.remove(removed.get(index).position());
        }
        for (Placed<E> placed : inserted) {
            items.add(placed.position(), placed.entry().item());
        }
    }
}
