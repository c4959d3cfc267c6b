// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.Arrays;
import org.crdt4j.internal.Numbering;
import org.crdt4j.platform.ArrayComparison;
import org.jspecify.annotations.Nullable;

/**
 * A column of stores that nearly always contain a single dot, each packed into one number. Data that belongs to a dot is its payload;
 * subclasses store it and move it together with the dot.
 */
abstract sealed class DotColumn<S extends DotStore<S>> extends StoreColumn<S> permits DotSetColumn, TimedColumn {

    /* A word holds the index of the dot's replica in the dictionary (16 bits) and the dot's counter (48 bits). A counter is never 0, which
     * leaves two words for stores that are not a single dot. EMPTY marks an empty store: a key that a partial map touches. OVERFLOW marks a
     * store that does not fit because it has several dots, a replica beyond the dictionary's capacity or a counter that is too large. Such
     * a store is kept as an object in `overflow`. */

    private static final int COUNTER_BITS = 48;
    private static final long COUNTER = (1L << COUNTER_BITS) - 1;
    private static final long EMPTY = 0;
    private static final long OVERFLOW = 1L << COUNTER_BITS;

    /* the minimum number of equal rows for each differing one */
    private static final int MIN_EQUAL = 8;

    private long[] words;
    /** The maximum number of replicas; dots of further replicas are stored as objects. */
    static final int MAX_REPLICAS = 1 << 16;

    /* the replicas, numbered in the order of their first dots */
    private final Numbering<ReplicaId> dictionary;
    private Object @Nullable [] overflow;

    /* the replica of the dot that was written last, and its number */
    private @Nullable ReplicaId recentOrigin;
    private int recentNumber;

    DotColumn() {
        words = new long[0];
        dictionary = new Numbering<>();
    }

    DotColumn(DotColumn<S> original) {
        words = original.words.clone();
        dictionary = new Numbering<>(original.dictionary);
        overflow = original.overflow == null ? null : original.overflow.clone();
    }

    @Override
    abstract DotColumn<S> fresh();

    @Override
    abstract DotColumn<S> copy();

    /** Returns the store of a dot with the payload of a row. */
    abstract S store(int row, ReplicaId origin, long counter);

    /** Puts a store into a row if it is a single dot that fits, and returns whether it did. */
    abstract boolean setOne(int row, S store);

    /** Makes room for payloads. */
    abstract void reservePayload(int rows);

    /** Copies the payload of an event into a row. */
    abstract void takePayload(int row, OneDotMap<?, S> event);

    /** Copies the payload of a row of another column, or of this one. */
    abstract void takePayload(int row, DotColumn<S> from, int fromRow);

    /** Clears the payload of a row. */
    abstract void clearPayload(int row);

    /** Called when a store has been put into `overflow`. */
    void overflowAdded(S store) {}

    /** Called when a store is removed from `overflow`. */
    void overflowRemoved(S store) {}

    /** Called before a row is removed. */
    void beforeRemoval(int row) {}

    final Numbering<ReplicaId> dictionary() {
        return dictionary;
    }

    /* assigns a number if necessary; returns -1 if there is none left */
    private int numberOf(ReplicaId origin) {
        if (origin != recentOrigin) {
            int number = dictionary.find(origin);
            recentNumber = number >= 0 || dictionary.size() == MAX_REPLICAS ? number : dictionary.add(origin);
            recentOrigin = origin;
        }
        return recentNumber;
    }

    /** Returns whether the store in a row is a single dot, packed into its word. */
    final boolean isOne(int row) {
        return (words[row] & COUNTER) != 0;
    }

    /** Returns the dictionary index of the replica whose dot is in a row, if it {@linkplain #isOne is a single dot}. */
    final int origin(int row) {
        return (int) (words[row] >>> COUNTER_BITS);
    }

    /** Returns the replica whose dot is in a row, which must be a single dot. */
    final ReplicaId replica(int row) {
        return dictionary.get(origin(row));
    }

    /** Returns the counter of the dot in a row, 0 if it is not a single dot. */
    final long counter(int row) {
        return words[row] & COUNTER;
    }

    /**
     * Returns the rows that exist in both columns and have different dots. Returns null if the columns cannot be compared, or if too many
     * rows differ or exist on one side only for this to pay off.
     */
    final int @Nullable [] differing(int size, DotColumn<S> other, int otherSize) {
        int rows = Math.min(size, otherSize);
        int limit = rows / MIN_EQUAL;
        boolean comparable = overflow == null && other.overflow == null && dictionary.agrees(other.dictionary);
        if (!comparable || Math.abs(size - otherSize) > limit) {
            return null;
        }
        int[] differing = new int[limit];
        int found = 0;
        int row = 0;
        while (true) {
            int step = ArrayComparison.mismatch(words, row, rows, other.words, row, rows);
            if (step < 0) {
                return Arrays.copyOf(differing, found);
            }
            if (found == differing.length) {
                return null;
            }
            row += step;
            differing[found++] = row++;
        }
    }

    /** Returns whether a cover contains the dot in a row, which must be a single dot. */
    final boolean isCovered(int row, DotCover cover) {
        return cover.covers(replica(row), counter(row));
    }

    /** Puts a dot into a row, without its payload, and returns whether it fits. */
    final boolean place(int row, ReplicaId origin, long counter) {
        int number = counter > COUNTER ? -1 : numberOf(origin);
        if (number < 0) {
            return false;
        }
        clearOverflow(row);
        words[row] = (long) number << COUNTER_BITS | counter;
        return true;
    }

    /** Puts an event into a row. */
    final void set(int row, OneDotMap<?, S> event) {
        if (place(row, event.origin(), event.counter())) {
            takePayload(row, event);
        } else {
            setOverflow(row, event.store());
        }
    }

    /** Copies the store of a row of another column. */
    final void take(int row, DotColumn<S> from, int fromRow) {
        if (!from.isOne(fromRow)) {
            set(row, from.get(fromRow));
        } else if (place(row, from.replica(fromRow), from.counter(fromRow))) {
            takePayload(row, from, fromRow);
        } else {
            setOverflow(row, from.get(fromRow));
        }
    }

    @Override
    final void set(int row, S store) {
        if (store.isEmpty()) {
            clearOverflow(row);
            clearPayload(row);
            words[row] = EMPTY;
        } else if (!setOne(row, store)) {
            setOverflow(row, store);
        }
    }

    private void setOverflow(int row, S store) {
        Object[] others = overflow;
        if (others == null || others.length < words.length) {
            others = others == null ? new Object[words.length] : Arrays.copyOf(others, words.length);
            overflow = others;
        }
        clearOverflow(row);
        others[row] = store;
        words[row] = OVERFLOW;
        clearPayload(row);
        overflowAdded(store);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the slot is not read after this
    private void clearOverflow(int row) {
        if (overflow != null && words[row] == OVERFLOW) {
            overflowRemoved((S) overflow[row]);
            overflow[row] = null;
        }
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // a row is marked OVERFLOW only if its slot is filled
    final S get(int row) {
        if (isOne(row)) {
            return store(row, replica(row), counter(row));
        }
        return words[row] == OVERFLOW ? (S) overflow[row] : emptyStore();
    }

    /** Returns the empty store. */
    abstract S emptyStore();

    @Override
    final boolean isEmpty(int row) {
        return words[row] == EMPTY;
    }

    @Override
    final void forEachDot(int row, DotConsumer action) {
        if (isOne(row)) {
            action.accept(replica(row), counter(row));
        } else {
            get(row).forEachDot(action);
        }
    }

    @Override
    boolean isSame(int row, StoreColumn<S> other) {
        return other instanceof DotColumn<S> that
                && words[row] == that.words[row]
                && (isOne(row) ? replica(row) == that.replica(row) : get(row) == that.get(row));
    }

    @Override
    final void reserve(int rows) {
        if (rows > words.length) {
            words = Arrays.copyOf(words, rows);
            reservePayload(rows);
        }
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // a row is marked OVERFLOW only if its slot is filled
    final void moveLast(int last, int row) {
        beforeRemoval(row);
        if (row != last) {
            clearOverflow(row);
            if (words[last] == OVERFLOW) {
                overflow[row] = overflow[last];
                overflowAdded((S) overflow[row]);
            }
            words[row] = words[last];
            takePayload(row, this, last);
        }
        clearOverflow(last);
        clearPayload(last);
        words[last] = EMPTY;
    }
}
