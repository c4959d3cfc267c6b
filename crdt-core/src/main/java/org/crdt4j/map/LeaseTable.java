// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.internal.KeyRows;
import org.jspecify.annotations.Nullable;

/**
 * For each entry of an expiring map, the write whose lease is measured, and the time at which that lease ends. There is no object for each
 * entry, so a renewal writes a few numbers and leaves no garbage. Several threads may read a table while none changes it.
 *
 * <p>A row is <i>due</i> from its deadline until it is {@linkplain #hide hidden}.
 */
final class LeaseTable {

    /* `earliest` is a binary tree in an array, whose leaves stand for blocks of rows. Each node has the earliest deadline of the rows below it
     * that are not hidden. The numbers of a monotonic clock may overflow, so deadlines are kept as distances from the first one. */

    private static final int BLOCK = 32;
    private static final long NEVER = Long.MAX_VALUE;
    private static final long[] NO_NUMBERS = {};
    private static final ReplicaId[] NO_AUTHORS = {};
    private static final boolean[] NO_FLAGS = {};

    private final KeyRows<Object> keys = new KeyRows<>(0);
    private ReplicaId[] authors = NO_AUTHORS;
    private long[] events = NO_NUMBERS;
    private long[] deadlines = NO_NUMBERS;
    private long[] writtenMillis = NO_NUMBERS;
    private long[] leaseMillis = NO_NUMBERS;
    private boolean[] hidden = NO_FLAGS;
    private long[] earliest = NO_NUMBERS;
    private long zero;

    /* not null while snapshots read this table */
    private @Nullable DueLeases lent;

    int size() {
        return keys.size();
    }

    /** Returns the row of a key, or -1. Rows keep their numbers until one is removed. */
    int find(Object key) {
        return keys.find(key, KeyRows.hash(key));
    }

    Object key(int row) {
        return keys.key(row);
    }

    ReplicaId author(int row) {
        return authors[row];
    }

    long event(int row) {
        return events[row];
    }

    boolean isOf(int row, Dot write) {
        return events[row] == write.counter() && authors[row].equals(write.replica());
    }

    long deadline(int row) {
        return zero + deadlines[row];
    }

    long writtenMillis(int row) {
        return writtenMillis[row];
    }

    long leaseMillis(int row) {
        return leaseMillis[row];
    }

    boolean isHidden(int row) {
        return hidden[row];
    }

    boolean isDue(int row, long now) {
        return endOf(row) <= now - zero;
    }

    /** Returns whether any row is not hidden. */
    boolean hasDeadline() {
        return size() > 0 && earliest[1] != NEVER;
    }

    /** Returns the earliest deadline of the rows that are not hidden. There has to be one. */
    long nextDeadline() {
        return zero + earliest[1];
    }

    boolean hasDue(long now) {
        return hasDeadline() && earliest[1] <= now - zero;
    }

    /** Passes on up to a number of the rows that are due. It visits only the blocks of these rows. */
    void forEachDue(long now, int most, IntConsumer action) {
        if (hasDue(now)) {
            visit(1, now - zero, most, action);
        }
    }

    /** Counts the rows that are due. It may stop once it has found a number of them. */
    int countDue(long now, int enough) {
        return hasDue(now) ? visit(1, now - zero, enough, row -> {}) : 0;
    }

    private int visit(int node, long limit, int enough, IntConsumer action) {
        if (earliest[node] > limit || enough <= 0) {
            return 0;
        } else if (node < leaves()) {
            int left = visit(2 * node, limit, enough, action);
            return left + visit(2 * node + 1, limit, enough - left, action);
        }
        int count = 0;
        int first = (node - leaves()) * BLOCK;
        for (int row = first; row < Math.min(size(), first + BLOCK) && count < enough; row++) {
            if (endOf(row) <= limit) {
                action.accept(row);
                count++;
            }
        }
        return count;
    }

    /** Returns the rows that are due by a time, for a snapshot. Later changes of this table do not change them. */
    synchronized DueLeases lend(long now) {
        if (lent == null) {
            lent = new DueLeases(this, now);
        }
        lent.extendTo(now);
        return lent;
    }

    private void recall() {
        if (lent != null) {
            lent.detach();
            lent = null;
        }
    }

    /* The row is -1 if the change adds one. */
    private void changeLent(DueLeases readers, int row, Runnable change) {
        if (!readers.follow(row, change, 2L * authors.length)) {
            lent = null;
        }
    }

    /** Measures the lease of another write of a key. */
    void begin(Object key, ReplicaId author, long event, long written, long lease, long deadline) {
        if (lent == null) {
            putRow(key, author, event, written, lease, deadline);
        } else {
            changeLent(lent, find(key), () -> putRow(key, author, event, written, lease, deadline));
        }
    }

    private void putRow(Object key, ReplicaId author, long event, long written, long lease, long deadline) {
        if (size() == 0) {
            zero = deadline;
        }
        int hash = KeyRows.hash(key);
        int place = keys.place(key, hash);
        reserve(keys.capacity());
        long before = place < 0 ? NEVER : endOf(place);
        int row = place < 0 ? keys.add(place, key, hash) : place;
        authors[row] = author;
        events[row] = event;
        writtenMillis[row] = written;
        leaseMillis[row] = lease;
        deadlines[row] = deadline - zero;
        hidden[row] = false;
        moved(row, before, endOf(row));
    }

    /** Adds a row of another table. */
    void copy(LeaseTable other, int row) {
        begin(
                other.key(row),
                other.authors[row],
                other.events[row],
                other.writtenMillis[row],
                other.leaseMillis[row],
                other.deadline(row));
        if (other.hidden[row]) {
            hide(size() - 1);
        }
    }

    void setDeadline(int row, long deadline) {
        recall();
        long before = endOf(row);
        deadlines[row] = deadline - zero;
        moved(row, before, endOf(row));
    }

    void hide(int row) {
        if (lent == null) {
            hideRow(row);
        } else {
            changeLent(lent, row, () -> hideRow(row));
        }
    }

    private void hideRow(int row) {
        long before = endOf(row);
        hidden[row] = true;
        moved(row, before, NEVER);
    }

    /** Removes a row, and moves the last one into its place. */
    void remove(int row) {
        if (lent == null) {
            removeRow(row);
        } else {
            changeLent(lent, row, () -> removeRow(row));
        }
    }

    private void removeRow(int row) {
        int last = size() - 1;
        long removed = endOf(row);
        long ofLast = endOf(last);
        keys.remove(row);
        authors[row] = authors[last];
        events[row] = events[last];
        deadlines[row] = deadlines[last];
        writtenMillis[row] = writtenMillis[last];
        leaseMillis[row] = leaseMillis[last];
        hidden[row] = hidden[last];
        moved(last, ofLast, NEVER);
        if (row < last) {
            moved(row, removed, ofLast);
        }
    }

    /** Returns this table, or a smaller copy if most of its room is unused, as after a burst. */
    LeaseTable trimmed() {
        if (authors.length <= 8L * size() + BLOCK * BLOCK) {
            return this;
        }
        LeaseTable smaller = new LeaseTable();
        for (int row = 0; row < size(); row++) {
            smaller.copy(this, row);
        }
        return smaller;
    }

    private long endOf(int row) {
        return hidden[row] ? NEVER : deadlines[row];
    }

    private int leaves() {
        return earliest.length / 2;
    }

    /* Brings the tree up to date after the end of a row has changed. */
    private void moved(int row, long before, long after) {
        int node = leaves() + row / BLOCK;
        if (after >= earliest[node] && (before != earliest[node] || before == after)) {
            return;
        }
        long end = after < earliest[node] ? after : earliestFrom(row - row % BLOCK);
        for (; node > 0 && earliest[node] != end; node /= 2) {
            earliest[node] = end;
            end = Math.min(end, earliest[node ^ 1]);
        }
    }

    private long earliestFrom(int first) {
        long end = NEVER;
        for (int row = first; row < Math.min(size(), first + BLOCK); row++) {
            end = Math.min(end, endOf(row));
        }
        return end;
    }

    /* `authors` grows last, so the table stays usable if the heap runs out before. */
    private void reserve(int rows) {
        if (rows <= authors.length) {
            return;
        }
        events = Arrays.copyOf(events, rows);
        deadlines = Arrays.copyOf(deadlines, rows);
        writtenMillis = Arrays.copyOf(writtenMillis, rows);
        leaseMillis = Arrays.copyOf(leaseMillis, rows);
        hidden = Arrays.copyOf(hidden, rows);
        if (rows > leaves() * BLOCK) {
            int blocks = (rows + BLOCK - 1) / BLOCK;
            earliest = new long[2 * Integer.highestOneBit(2 * blocks - 1)];
            Arrays.fill(earliest, NEVER);
            for (int row = 0; row < size(); row++) {
                moved(row, NEVER, endOf(row));
            }
        }
        authors = Arrays.copyOf(authors, rows);
    }
}
