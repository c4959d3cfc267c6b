// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.crdt.Delta;

/** The operations that all texts and lists have: cursors, undo and redo. */
public interface Editable {

    /**
     * Returns a cursor that is attached to the element before it. Elements inserted at its position come after it.
     *
     * @param index the position, from 0 to the number of elements
     * @throws IndexOutOfBoundsException if the index is out of range
     * @throws IllegalArgumentException if the index is within a surrogate pair
     */
    Cursor cursor(int index);

    /**
     * Returns a cursor that is attached to the element after it. Elements inserted at its position come before it. Use it for the start of
     * a selection, and {@link #cursor} for the end.
     *
     * @param index the position, from 0 to the number of elements; a cursor at the end stays at the end
     * @throws IndexOutOfBoundsException if the index is out of range
     * @throws IllegalArgumentException if the index is within a surrogate pair
     */
    Cursor cursorBefore(int index);

    /**
     * Returns the current index of a cursor.
     *
     * @param cursor a cursor from this or another replica
     * @return the position, from 0 to the number of elements
     */
    int indexOf(Cursor cursor);

    /**
     * Makes edits and records them for undo.
     *
     * @param history records the edits as one step
     * @param edits calls mutators of this object
     */
    void recordIn(History history, Runnable edits);

    /**
     * Undoes the latest step of a history that still has an effect. Edits of other users are kept.
     *
     * @return the delta, which is empty if there is no such step
     */
    Delta<?> undo(History history);

    /**
     * Redoes the step that was undone last, unless another one was recorded since.
     *
     * @return the delta, which is empty if there is no such step
     */
    Delta<?> redo(History history);
}
