// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.function.Consumer;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.sequence.Cursor;
import org.crdt4j.sequence.Editable;
import org.crdt4j.sequence.History;

/**
 * What the handles of texts and lists can do: cursors and undo. Thread-safe.
 *
 * @param <T> the live object
 * @param <V> the value, as a listener gets it first
 * @param <C> the reports of what changed
 */
public abstract sealed class EditHandle<T extends Crdt<?, C> & Editable, V, C> extends Handle<V, C>
        permits ReplicatedText, ReplicatedRichText, ListHandle {

    private final ReplicatedObject<T, ?, C> object;
    private final History history = new History();

    EditHandle(ReplicatedObject<T, ?, C> object) {
        super(object);
        this.object = object;
    }

    final ReplicatedObject<T, ?, C> object() {
        return object;
    }

    final void change(Consumer<? super T> changes) {
        object.update(live -> live.recordIn(history, () -> changes.accept(live)));
    }

    /**
     * Makes several changes at once: others get all of them or none.
     *
     * @param changes what to do with the object
     */
    public final void update(Consumer<? super T> changes) {
        change(changes);
    }

    /**
     * Takes back the latest edit that was made with this handle and of which something is left. What others have done stays, and so do edits with other
     * handles: for people who share a replica, get a handle each. What is typed on without a space is one edit, and so is an {@link #update}; the latest
     * 100 are kept.
     *
     * @return whether there was something to undo
     */
    public final boolean undo() {
        return object.change(live -> history.canUndo() && !live.undo(history).isBottom());
    }

    /**
     * Does again what was undone last, if this handle has changed nothing since.
     *
     * @return whether there was something to redo
     */
    public final boolean redo() {
        return object.change(live -> history.canRedo() && !live.redo(history).isBottom());
    }

    /**
     * A cursor that keeps its place while others edit. It stays after the element before it, so what is inserted there comes after it. It can be sent and
     * stored as a string, see {@link Cursor}.
     *
     * @param index before which element, or the number of elements for the end
     * @return the cursor
     * @throws IndexOutOfBoundsException if there is no such place
     * @throws IllegalArgumentException if the place is within a surrogate pair
     */
    public final Cursor cursor(int index) {
        return object.ask(live -> live.cursor(index));
    }

    /**
     * A cursor that stays before the element after it. A selection begins with such a cursor, and ends with a {@link #cursor}.
     *
     * @param index before which element, or the number of elements for the end
     * @return the cursor
     * @throws IndexOutOfBoundsException if there is no such place
     * @throws IllegalArgumentException if the place is within a surrogate pair
     */
    public final Cursor cursorBefore(int index) {
        return object.ask(live -> live.cursorBefore(index));
    }

    /**
     * Where a cursor stands now.
     *
     * @param cursor the cursor, made here or at another replica
     * @return before which element, or the number of elements for the end
     */
    public final int indexOf(Cursor cursor) {
        return object.ask(live -> live.indexOf(cursor));
    }

    /** Removes the object, with all that was seen in it here; what is added concurrently survives. */
    public final void delete() {
        deleteObject();
        history.clear();
    }
}
