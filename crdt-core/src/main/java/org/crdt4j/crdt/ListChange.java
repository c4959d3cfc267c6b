// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.List;
import java.util.Objects;

/**
 * The change of a list.
 *
 * @param splices the changes, to be applied in sequence from left to right
 */
public record ListChange<E>(List<Splice<E>> splices) {

    /** Copies the list. */
    public ListChange {
        splices = List.copyOf(splices);
    }

    /**
     * Replaces a range of elements.
     *
     * @param index the start, in the list that results from the preceding splices
     * @param removed the number of elements to remove
     * @param inserted the elements to insert in their place
     */
    public record Splice<E>(int index, int removed, List<E> inserted) {

        /** Copies the list. */
        public Splice {
            Objects.checkIndex(index, Integer.MAX_VALUE);
            Objects.checkIndex(removed, Integer.MAX_VALUE);
            inserted = List.copyOf(inserted);
        }
    }

    /**
     * Applies the change to a list, for instance the model of a user interface.
     *
     * @param list the elements before the change; updated in place
     * @throws IndexOutOfBoundsException if the list does not match the state before the change
     */
    public void applyTo(List<? super E> list) {
        for (Splice<E> splice : splices) {
            List<? super E> place = list.subList(splice.index, splice.index + splice.removed);
            place.clear();
            place.addAll(splice.inserted);
        }
    }
}
