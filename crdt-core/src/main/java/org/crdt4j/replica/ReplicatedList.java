// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Objects;
import org.crdt4j.crdt.ListChange;
import org.crdt4j.sequence.Sequence;

/**
 * A handle of a list that several people edit at once. An element stays between the two beside which it was put. Thread-safe. See
 * {@link Sequence}.
 *
 * @param <E> the elements; they must be immutable, and of a class that the codec knows
 */
public final class ReplicatedList<E> extends ListHandle<Sequence<E>, E> {

    ReplicatedList(ReplicatedObject<Sequence<E>, ?, ListChange<E>> object) {
        super(object);
    }

    /**
     * Removes an element, and inserts the same elsewhere. <b>If two replicas do so with one element at once, it is there twice.</b> Where elements are moved, take a
     * {@link ReplicaObjects#movableList movable list}, which keeps them single.
     *
     * @param from where it is
     * @param to where it will be: its index after the move
     * @throws IndexOutOfBoundsException if there is no such element or place
     */
    public void move(int from, int to) {
        change(list -> {
            Objects.checkIndex(to, list.size());
            E element = list.get(from);
            if (from != to) {
                list.remove(from);
                list.add(to, element);
            }
        });
    }
}
