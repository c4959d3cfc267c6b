// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.causality.Dot;

/**
 * The due rows of a {@link LeaseTable}, for snapshots. They read the table itself, so taking one copies nothing. A change of the table first
 * saves the one row that it concerns. A snapshot is given by its time, and by the number of rows that were saved before it. Thread-safe.
 */
final class DueLeases {

    private record Saved(Object key, long deadline, int number) {

        boolean wasDue(long time, int savedBefore) {
            return number >= savedBefore && time - deadline >= 0;
        }
    }

    private LeaseTable table;
    private final List<Saved> saved = new ArrayList<>();
    private final Map<Dot, Saved> savedByWrite = new HashMap<>();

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

    synchronized int countSaved() {
        return saved.size();
    }

    /**
     * Makes a change of the table that hides or removes a row, or begins a lease in it.
     *
     * @param row the row, or -1 for a new one
     * @param mostSaved the number of saved rows from which a copy of the due ones is the smaller cost
     * @return whether the snapshots still read the table
     */
    synchronized boolean follow(int row, Runnable change, long mostSaved) {
        if (row >= 0 && table.isDue(row, latest)) {
            Dot write = new Dot(table.author(row), table.event(row));
            /* A write gets a second lease if the one that had overruled it is removed. */
            if (saved.size() >= mostSaved || savedByWrite.containsKey(write)) {
                detach();
                change.run();
                return false;
            }
            Saved due = new Saved(table.key(row), table.deadline(row), saved.size());
            saved.add(due);
            savedByWrite.put(write, due);
        }
        change.run();
        if (table.hasDue(latest)) {
            return true;
        }
        detach();
        return false;
    }

    /** Stops reading the table, and copies the rows that are still due. */
    synchronized void detach() {
        LeaseTable rows = new LeaseTable();
        table.forEachDue(latest, Integer.MAX_VALUE, row -> rows.copy(table, row));
        table = rows;
    }

    synchronized boolean has(Object key, Dot write, long time, int savedBefore) {
        int row = table.find(key);
        if (row >= 0 && table.isDue(row, time) && table.isOf(row, write)) {
            return true;
        }
        Saved due = savedByWrite.get(write);
        return due != null && due.wasDue(time, savedBefore);
    }

    synchronized void forEachKey(long time, int savedBefore, Consumer<Object> action) {
        table.forEachDue(time, Integer.MAX_VALUE, row -> action.accept(table.key(row)));
        for (int number = savedBefore; number < saved.size(); number++) {
            if (saved.get(number).wasDue(time, savedBefore)) {
                action.accept(saved.get(number).key);
            }
        }
    }

    synchronized int countUpTo(int most, long time, int savedBefore) {
        int count = table.countDue(time, most);
        for (int number = savedBefore; number < saved.size() && count < most; number++) {
            count += saved.get(number).wasDue(time, savedBefore) ? 1 : 0;
        }
        return count;
    }
}
