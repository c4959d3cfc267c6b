// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

/**
 * The stores of a table's rows. Subclasses differ in how they store them.
 *
 * @param <S> the kind of store
 */
abstract sealed class StoreColumn<S extends DotStore<S>> permits ObjectColumn, DotColumn {

    /** Returns an empty column that suits a kind of store. */
    @SuppressWarnings("unchecked")
    static <S extends DotStore<S>> StoreColumn<S> suiting(S store) {
        if (store instanceof DotSet) {
            return (StoreColumn<S>) (StoreColumn<?>) new DotSetColumn();
        }
        boolean timed = store instanceof DotFun<?> writes && !writes.isEmpty() && writes.value(0) instanceof Stamped<?>;
        return timed ? (StoreColumn<S>) (StoreColumn<?>) new TimedColumn<>() : new ObjectColumn<>();
    }

    /** Returns an empty column of this kind. */
    abstract StoreColumn<S> fresh();

    /** Returns an independent copy. */
    abstract StoreColumn<S> copy();

    /** Makes room for a number of rows. */
    abstract void reserve(int rows);

    /** Returns the store in a row. */
    abstract S get(int row);

    /** Returns whether the store in a row is empty. */
    abstract boolean isEmpty(int row);

    /** Passes on the dots of the store in a row. */
    abstract void forEachDot(int row, DotConsumer action);

    /** Returns whether another column is known to have the same store in a row. */
    abstract boolean isSame(int row, StoreColumn<S> other);

    /** Puts a store into a row. */
    abstract void set(int row, S store);

    /** Moves the store of the last row into another row, or clears the last row if both are the same. */
    abstract void moveLast(int last, int row);
}
