// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Arrays;
import java.util.function.Consumer;
import org.crdt4j.crdt.Tagged;
import org.jspecify.annotations.Nullable;

/**
 * A range of consecutive numbers of one origin, with the operations that have arrived.
 *
 * @param <O> the operations
 */
final class Page<O> {

    /* Parallel arrays, indexed by number: the operation, and the start of its entry in `entries`. Entries are in the order of arrival. An
     * entry is one long with the size of the operation in the upper half and the length of its dependencies in the lower half, followed by
     * the packed dependencies. Entries of removed operations stay until the whole page is dropped, since no number arrives twice. */

    private static final int BITS = 6;
    private static final int SIZE = 1 << BITS;
    private static final int MASK = SIZE - 1;

    final long number;
    private final @Nullable Tagged<O>[] operations;
    private final int[] starts = new int[SIZE];
    private long[] entries = MissingDependencies.NONE;
    private int end;

    /** One bit for each operation that is here, so that a lookup of an absent one need not read the operations. */
    private long here;

    @SuppressWarnings({"unchecked", "rawtypes"})
    Page(long number) {
        this.number = number;
        this.operations = new Tagged[SIZE];
    }

    /* returns the number of the page for the number of a dot */
    static long number(long counter) {
        return counter >>> BITS;
    }

    private static int slot(long counter) {
        return (int) counter & MASK;
    }

    @Nullable
    Tagged<O> find(long counter) {
        return (here >>> counter & 1) == 0 ? null : operations[slot(counter)];
    }

    void add(Tagged<O> operation, int bytes, MissingDependencies<O> missing) {
        int length = missing.packedLength();
        if (end + 1 + length > entries.length) {
            grow(end + 1 + length);
        }
        int slot = slot(operation.dot().counter());
        operations[slot] = operation;
        starts[slot] = end;
        entries[end] = (long) bytes << Integer.SIZE | length;
        end = missing.pack(entries, end + 1);
        here |= 1L << slot;
    }

    private void grow(int atLeast) {
        int likely = here == 0 ? atLeast : 2 * end;
        entries = Arrays.copyOf(entries, Math.max(atLeast, likely));
    }

    /* removes and returns the operation with a number, null if it is not here */
    @Nullable
    PendingOperation<O> take(long counter) {
        int slot = slot(counter);
        Tagged<O> operation = operations[slot];
        if (operation == null) {
            return null;
        }
        remove(slot);
        return arrived(slot, operation);
    }

    private PendingOperation<O> arrived(int slot, Tagged<O> operation) {
        int start = starts[slot];
        int bytes = (int) (entries[start] >>> Integer.SIZE);
        return new PendingOperation<>(operation, bytes, entries, start + 1, start + 1 + (int) entries[start]);
    }

    private void remove(int slot) {
        operations[slot] = null;
        here &= ~(1L << slot);
    }

    boolean isEmpty() {
        return here == 0;
    }

    void dropUpTo(long counter, Consumer<PendingOperation<O>> dropped) {
        forEach(arrived -> {
            if (arrived.counter() <= counter) {
                remove(slot(arrived.counter()));
                dropped.accept(arrived);
            }
        });
    }

    /* passes on the operations, ascending */
    void forEach(Consumer<PendingOperation<O>> action) {
        for (int slot = 0; slot < SIZE; slot++) {
            Tagged<O> operation = operations[slot];
            if (operation != null) {
                action.accept(arrived(slot, operation));
            }
        }
    }
}
