// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.function.Consumer;
import org.crdt4j.causality.Dot;

/**
 * The due rows of a {@link LeaseTable}, for all snapshots that are taken between two of its changes. They read the table itself, so taking
 * one copies nothing. The next change first gives them a copy of these rows. Thread-safe.
 */
final class DueLeases {

    private LeaseTable table;

    /* the time of the latest snapshot */
    private long latest;

    DueLeases(LeaseTable table, long now) {
        this.table = table;
        latest = now;
    }

    synchronized void extendTo(long now) {
        if (now - latest > 0) {
            latest = now;
        }
    }

    /** Stops reading the table, which is about to change. */
    synchronized void detach() {
        LeaseTable rows = new LeaseTable();
        table.forEachDue(latest, row -> rows.copy(table, row));
        table = rows;
    }

    synchronized boolean has(Object key, Dot write, long time) {
        int row = table.find(key);
        return row >= 0 && table.isDue(row, time) && table.isOf(row, write);
    }

    synchronized void forEachKey(long time, Consumer<Object> action) {
        table.forEachDue(time, row -> action.accept(table.key(row)));
    }

    synchronized int countUpTo(int most, long time) {
        return table.countDue(time, most);
    }
}
