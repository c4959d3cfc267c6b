// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.jspecify.annotations.Nullable;

/**
 * The sum of the visible dots of one table, which that table updates with each write. So no earlier version is needed to learn what has
 * changed. A write to a row stands between {@link #begin} and {@link #end}.
 */
final class KeptSum<S extends DotStore<S>> extends DotSum {

    private final VisibleDots<S> visible;

    /* the writes that have begun and not ended; one that has failed halfway is counted permanently */
    private int openWrites;

    /* the store that the open write replaces, if it is still in the sum */
    private @Nullable S replaced;

    /** Adds up all rows of a table. */
    KeptSum(long key, VisibleDots<S> visible, DotTable<?, S> table) {
        super(key);
        this.visible = visible;
        for (int row = 0; row < table.size(); row++) {
            add(table, row);
        }
    }

    /** Copies a sum that {@linkplain #isIntact is intact}. */
    KeptSum(KeptSum<S> original) {
        super(original);
        visible = original.visible;
    }

    /** Returns whether this is the sum of the table, which it is not after a write that has failed halfway. */
    boolean isIntact() {
        return openWrites == 0;
    }

    /** Must precede each change of a store. The row is negative for a new key. */
    void begin(DotTable<?, S> table, int row) {
        openWrites++;
        if (row < 0) {
            return;
        }
        DotColumn<S> dots = table.packed(row);
        if (dots == null) {
            replaced = table.store(row);
        } else if (isVisible(dots, row)) {
            subtract(dots.replica(row), dots.counter(row));
        }
    }

    /** Must follow each change of a store. The row is negative for a removed key. */
    void end(DotTable<?, S> table, int row) {
        S before = replaced;
        if (before != null) {
            replaced = null;
            visible.forEachChanged(before, row < 0 ? before.bottom() : table.store(row), this::subtract, this);
        } else if (row >= 0) {
            add(table, row);
        }
        openWrites--;
    }

    private void add(DotTable<?, S> table, int row) {
        DotColumn<S> dots = table.packed(row);
        if (dots == null) {
            visible.forEach(table.store(row), this);
        } else if (isVisible(dots, row)) {
            accept(dots.replica(row), dots.counter(row));
        }
    }

    private static boolean isVisible(DotColumn<?> dots, int row) {
        return !(dots instanceof TimedColumn<?> timed) || timed.value(row) != null;
    }
}
