// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The key column of a table: keys in dense rows, in order of insertion, with an index that finds the row of a key in O(1). Removing a key
 * moves the last row into its place.
 */
public final class KeyRows<K> {

    /* The index uses open addressing with linear probing. A cell is 0, or it has the row + 1 in its low bits and the low bits of the key's
     * hash in the remaining ones, so that a probe rarely compares a wrong key. The high bits of the hash determine the cell where the probe
     * starts.
     *
     * Keys with equal hash codes make probes long, possibly on purpose. If there are too many, a HashMap replaces the index, since it keeps
     * Comparable keys in trees. */

    /** The maximum number of keys with the same hash code in one probe. */
    public static final int MAX_EQUAL = 16;

    private static final int MIN_BITS = 2;
    private static final int SMALL = 1 << 10;
    private static final int LARGE = 1 << 16;
    private static final int[] NONE = {};
    private static final Object[] NO_KEYS = {};

    private Object[] keys;
    private int[] hashes;
    private int size;
    private int room;
    private int edits;
    private int[] index;
    private int bits;
    private @Nullable Map<Object, Integer> rowsOfEqualHashes;

    /**
     * Creates an empty table.
     *
     * @param capacity the expected number of rows
     */
    public KeyRows(int capacity) {
        keys = NO_KEYS;
        hashes = NONE;
        index = NONE;
        reserve(capacity);
    }

    private KeyRows(KeyRows<K> original) {
        keys = original.keys.clone();
        hashes = original.hashes.clone();
        size = original.size;
        room = original.room;
        index = original.index.clone();
        bits = original.bits;
        rowsOfEqualHashes = original.rowsOfEqualHashes == null ? null : new HashMap<>(original.rowsOfEqualHashes);
    }

    /** Returns an independent copy. */
    public KeyRows<K> copy() {
        return new KeyRows<>(this);
    }

    /** Returns the hash of a key, which is the same in all tables of this process. */
    public static int hash(Object key) {
        return HashSeed.mix(key.hashCode());
    }

    /** Returns the number of rows. */
    public int size() {
        return size;
    }

    /** Returns the number of rows for which there is room without growing; other columns should have the same capacity. */
    public int capacity() {
        return keys.length;
    }

    /** Returns whether more than {@link #MAX_EQUAL} keys have had the same hash code. */
    public boolean isCrowded() {
        return rowsOfEqualHashes != null;
    }

    /** Returns the number of insertions and removals so far, so that iterators can detect them. */
    public int edits() {
        return edits;
    }

    /** Continues the count of another table, which this one replaces. */
    public void setEdits(int count) {
        edits = count;
    }

    /** Returns the key of a row. */
    @SuppressWarnings("unchecked")
    public K key(int row) {
        return (K) keys[row];
    }

    /** Replaces the key of a row by an equal one. */
    public void setKey(int row, K equal) {
        keys[row] = equal;
    }

    /** Returns the hash of a row's key. */
    public int hash(int row) {
        return hashes[row];
    }

    /** Returns the row of a key, -1 if it is absent. */
    public int find(Object key, int hash) {
        int[] cells = index;
        if (cells.length == 0) {
            return findElsewhere(key);
        }
        int last = cells.length - 1;
        int fingerprint = hash << bits;
        for (int at = hash >>> -bits; ; at = (at + 1) & last) {
            int cell = cells[at];
            if (cell == 0) {
                return -1;
            }
            if (((cell ^ fingerprint) & ~last) == 0) {
                int row = (cell & last) - 1;
                Object present = keys[row];
                if (present == key || (hashes[row] == hash && key.equals(present))) {
                    return row;
                }
            }
        }
    }

    private int findElsewhere(Object key) {
        Integer row = rowsOfEqualHashes == null ? null : rowsOfEqualHashes.get(key);
        return row == null ? -1 : row;
    }

    /** Returns the row of a key, and appends one if it is absent, which the caller detects by the size. Needs only one probe. */
    public int findOrAdd(K key, int hash) {
        int place = place(key, hash);
        return place < 0 ? add(place, key, hash) : place;
    }

    /**
     * Returns the row of a key. If the key is absent, returns a negative number that {@link #add} needs to insert it, valid until the next
     * insertion or removal.
     */
    public int place(K key, int hash) {
        if (size == room) {
            reserve(size + 1);
        }
        int[] cells = index;
        if (cells.length == 0) {
            return findElsewhere(key);
        }
        int last = cells.length - 1;
        int fingerprint = hash << bits;
        int equal = 0;
        for (int at = hash >>> -bits; ; at = (at + 1) & last) {
            int cell = cells[at];
            if (cell == 0) {
                if (equal >= MAX_EQUAL) {
                    giveUpIndex();
                }
                return ~at;
            }
            if (((cell ^ fingerprint) & ~last) == 0) {
                int row = (cell & last) - 1;
                Object present = keys[row];
                if (present == key || (hashes[row] == hash && key.equals(present))) {
                    return row;
                }
                equal += hashes[row] == hash ? 1 : 0;
            }
        }
    }

    /** Appends an absent key, at the place returned by {@link #place}. */
    public int add(int place, K key, int hash) {
        int row = size;
        if (rowsOfEqualHashes == null) {
            index[~place] = (hash << bits) | (row + 1);
        } else {
            rowsOfEqualHashes.put(key, row);
        }
        keys[row] = key;
        hashes[row] = hash;
        size = row + 1;
        edits++;
        return row;
    }

    /** Makes room for a number of rows, so that arrays grow only once when they are added. */
    public void reserve(int rows) {
        if (rows > keys.length) {
            int capacity = capacity(rows, keys.length);
            keys = Arrays.copyOf(keys, capacity);
            hashes = Arrays.copyOf(hashes, capacity);
        }
        if (rowsOfEqualHashes != null) {
            room = keys.length;
            return;
        }
        if (rows > indexedRows(index.length)) {
            reindex(bitsFor(rows));
        }
        room = Math.min(keys.length, indexedRows(index.length));
    }

    /* The rows of a small table grow together with its index. In a large table, spare room would be most of its extra memory compared with
     * a HashMap, so it grows by only an eighth. */
    private static int capacity(int rows, int before) {
        return rows <= SMALL
                ? indexedRows(1 << bitsFor(rows))
                : Math.max(rows, before + (before < LARGE ? before >> 1 : before >> 3));
    }

    private static int bitsFor(int rows) {
        int bits = MIN_BITS;
        while (rows > indexedRows(1 << bits)) {
            bits++;
        }
        return bits;
    }

    /* at most two thirds of the cells are used */
    private static int indexedRows(int cells) {
        return cells - cells / 3;
    }

    private void reindex(int newBits) {
        bits = newBits;
        index = new int[1 << newBits];
        for (int row = 0; row < size; row++) {
            place(row);
        }
    }

    private void place(int row) {
        int[] cells = index;
        int last = cells.length - 1;
        int hash = hashes[row];
        int fingerprint = hash << bits;
        int at = hash >>> -bits;
        while (cells[at] != 0) {
            at = (at + 1) & last;
        }
        cells[at] = fingerprint | (row + 1);
    }

    private void giveUpIndex() {
        Map<Object, Integer> rows = new HashMap<>(2 * size);
        for (int row = 0; row < size; row++) {
            rows.put(keys[row], row);
        }
        rowsOfEqualHashes = rows;
        index = NONE;
        bits = 0;
        room = keys.length;
    }

    /** Drops the rows from a number on, and gives some of the others new keys. All keys must be distinct afterwards. */
    public void rewrite(int kept, int[] rows, IntFunction<K> newKeys) {
        while (size > kept) {
            remove(size - 1);
        }
        for (int row : rows) {
            if (rowsOfEqualHashes != null) {
                rowsOfEqualHashes.remove(keys[row]);
            } else {
                closeGap(cellOf(row), -1, -1);
            }
        }
        boolean isCrowded = false;
        for (int row : rows) {
            keys[row] = newKeys.apply(row);
            hashes[row] = hash(keys[row]);
            if (rowsOfEqualHashes != null) {
                rowsOfEqualHashes.put(keys[row], row);
            } else {
                place(row);
                isCrowded |= countEqual(hashes[row]) > MAX_EQUAL;
            }
        }
        if (isCrowded) {
            giveUpIndex();
        }
    }

    private int countEqual(int hash) {
        int last = index.length - 1;
        int equal = 0;
        for (int at = hash >>> -bits; index[at] != 0; at = (at + 1) & last) {
            equal += hashes[(index[at] & last) - 1] == hash ? 1 : 0;
        }
        return equal;
    }

    /** Removes a row and moves the last one into its place. */
    public void remove(int row) {
        int last = size - 1;
        if (rowsOfEqualHashes != null) {
            rowsOfEqualHashes.remove(keys[row]);
            if (row < last) {
                rowsOfEqualHashes.put(keys[last], row);
            }
        } else {
            int hole = cellOf(row);
            if (row < last) {
                index[cellOf(last)] = (hashes[last] << bits) | (row + 1);
            }
            closeGap(hole, row, last);
        }
        keys[row] = keys[last];
        hashes[row] = hashes[last];
        clear(last);
        size = last;
        edits++;
    }

    @SuppressWarnings("NullAway") // the row is no longer accessible
    private void clear(int row) {
        keys[row] = null;
    }

    private int cellOf(int row) {
        int last = index.length - 1;
        int at = hashes[row] >>> -bits;
        while ((index[at] & last) != row + 1) {
            at = (at + 1) & last;
        }
        return at;
    }

    /* Moves cells back whose probes would otherwise end at the gap. The row `moved` is about to become `row`. */
    private void closeGap(int hole, int row, int moved) {
        int last = index.length - 1;
        int gap = hole;
        for (int at = (hole + 1) & last; index[at] != 0; at = (at + 1) & last) {
            int present = (index[at] & last) - 1;
            int home = hashes[present == row ? moved : present] >>> -bits;
            if (((at - home) & last) >= ((at - gap) & last)) {
                index[gap] = index[at];
                gap = at;
            }
        }
        index[gap] = 0;
    }
}
