// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Map;
import java.util.TreeMap;

/** The rows that a large {@link LiveMaxima} has not yet merged into its columns, and the sums of the whole table. Not thread-safe. */
final class NewRows {

    private record Key(long high, int low) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            return Maxima.compare(high, low, other.high, other.low);
        }
    }

    private final TreeMap<Key, long[]> rows = new TreeMap<>();

    /* negative once a sum might not fit */
    private final long[] sums;

    /** Starts without rows, beside a table with these counts. */
    NewRows(long[] values, int width) {
        sums = new long[width];
        for (int column = 0; column < width; column++) {
            sums[column] = Maxima.smallSum(values, width, column);
        }
    }

    int size() {
        return rows.size();
    }

    /** Returns a count of a key, 0 if it is absent. */
    long get(long high, int low, int column) {
        long[] row = rows.get(new Key(high, low));
        return row == null ? 0 : row[column];
    }

    /** Sets a count of a key, which must not decrease. */
    void set(long high, int low, int column, long value) {
        long[] row = rows.computeIfAbsent(new Key(high, low), key -> new long[sums.length]);
        addToSum(column, value - row[column]);
        row[column] = value;
    }

    /** Notes that a count of the table has grown. */
    void addToSum(int column, long amount) {
        if (sums[column] >= 0) {
            sums[column] += amount;
        }
    }

    /** Returns the sum of a column of the whole table, or -1 if it might not fit into a {@code long}. */
    long smallSum(int column) {
        return Math.max(-1, sums[column]);
    }

    Maxima table() {
        int width = sums.length;
        long[] highs = new long[rows.size()];
        int[] lows = new int[rows.size()];
        long[] values = new long[rows.size() * width];
        int index = 0;
        for (Map.Entry<Key, long[]> row : rows.entrySet()) {
            highs[index] = row.getKey().high();
            lows[index] = row.getKey().low();
            System.arraycopy(row.getValue(), 0, values, index * width, width);
            index++;
        }
        return new Maxima(highs, Maxima.normal(lows), values, width);
    }
}
