// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.crdt.Delta;

/** The operations that all lists have. */
public interface EditableList<E> extends Editable {

    /** Returns the number of elements. */
    int size();

    /**
     * Returns the element at an index.
     *
     * @param index the index, from 0
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    E get(int index);

    /** {@return the current elements, as an immutable list that later edits do not affect} */
    default List<E> snapshot() {
        return IntStream.range(0, size()).mapToObj(this::get).toList();
    }

    /**
     * Inserts an element.
     *
     * @param index the position, from 0 to the size
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    Delta<?> add(int index, E element);

    /**
     * Inserts several elements, which stay adjacent.
     *
     * @param index the position, from 0 to the size
     * @return the delta, which is empty if there are no elements
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    Delta<?> addAll(int index, Collection<? extends E> elements);

    /**
     * Removes an element.
     *
     * @param index the index, from 0
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    Delta<?> remove(int index);

    /**
     * Applies the changes that were made in a copy of this list, for instance in a form. Changes that others have made since are kept.
     *
     * @param before the original copy
     * @param after the changed copy
     * @return the delta, which is empty if nothing differs
     */
    Delta<?> edit(List<? extends E> before, List<? extends E> after);

    /**
     * Removes all elements that this replica has seen.
     *
     * @return the delta, which is empty if there is nothing to remove
     */
    Delta<?> clear();
}
