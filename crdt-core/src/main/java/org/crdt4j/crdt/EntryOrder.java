// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.internal.Numbering;
import org.crdt4j.platform.ArrayComparison;

/**
 * The order in which the entries of a dot map are written: by their smallest dots. Keys without dots come first; entries that dots do not
 * distinguish are ordered by the bytes of their keys.
 */
final class EntryOrder<K, S extends DotStore<S>> implements DotConsumer {

    /* The arrays hold, for each row of the map, the number of its dots and the smallest one. The event numbers of one replica are usually
     * dense, so a row's number gives its position and sorting takes one pass. */

    private static final int SPARSE = 4;

    private final DotMap<K, S> map;
    private final WireOutput out;
    private final int[] dots;
    private final int[] groups;
    private final long[] counters;
    private final int[] rows;
    private final Numbering<ReplicaId> origins = new Numbering<>();

    /* the smallest dot of the current row */
    private int count;
    private int group;
    private long counter;

    EntryOrder(DotMap<K, S> map, WireOutput out) {
        this.map = map;
        this.out = out;
        int size = map.size();
        dots = new int[size];
        groups = new int[size];
        counters = new long[size];
        rows = new int[size];
        for (int row = 0; row < size; row++) {
            count = 0;
            group = -1;
            counter = 0;
            map.forEachDot(row, this);
            dots[row] = count;
            groups[row] = group;
            counters[row] = counter;
        }
        order();
    }

    @Override
    public void accept(ReplicaId origin, long number) {
        int found = groupOf(origin);
        if (count++ > 0) {
            int order = found == group ? 0 : origins.get(group).compareTo(origin);
            if (order < 0 || (order == 0 && number >= counter)) {
                return;
            }
        }
        group = found;
        counter = number;
    }

    private int groupOf(ReplicaId origin) {
        int number = origins.find(origin);
        return number < 0 ? origins.add(origin) : number;
    }

    /* groups the rows by replica, those without dots first, and then sorts each group */
    private void order() {
        int known = origins.size();
        int[] sizes = new int[known + 1];
        for (int each : groups) {
            sizes[each + 1]++;
        }
        int[] ends = new int[known + 1];
        int end = sizes[0];
        for (int each : byOrigin()) {
            ends[each + 1] = end;
            end += sizes[each + 1];
        }
        for (int row = 0; row < rows.length; row++) {
            rows[ends[groups[row] + 1]++] = row;
        }
        for (int each = 0; each <= known; each++) {
            orderGroup(ends[each] - sizes[each], ends[each]);
        }
    }

    private Integer[] byOrigin() {
        Integer[] numbers = new Integer[origins.size()];
        Arrays.setAll(numbers, number -> number);
        Arrays.sort(numbers, (one, other) -> origins.get(one).compareTo(origins.get(other)));
        return numbers;
    }

    private void orderGroup(int from, int to) {
        if (to - from < 2) {
            return;
        }
        long least = Long.MAX_VALUE;
        long greatest = 0;
        for (int at = from; at < to; at++) {
            least = Math.min(least, counters[rows[at]]);
            greatest = Math.max(greatest, counters[rows[at]]);
        }
        if ((greatest - least) / SPARSE > to - from || !place(from, to, least, (int) (greatest - least) + 1)) {
            sort(from, to);
        }
    }

    /* Returns whether every number occurs only once; if not, nothing has changed. */
    private boolean place(int from, int to, long least, int places) {
        int[] rowsByNumber = new int[places];
        for (int at = from; at < to; at++) {
            int place = (int) (counters[rows[at]] - least);
            if (rowsByNumber[place] != 0) {
                return false;
            }
            rowsByNumber[place] = rows[at] + 1;
        }
        int at = from;
        for (int row : rowsByNumber) {
            if (row != 0) {
                rows[at++] = row - 1;
            }
        }
        return true;
    }

    private void sort(int from, int to) {
        Map<Integer, byte[]> keyBytes = new HashMap<>();
        int[] sorted = Arrays.stream(rows, from, to)
                .boxed()
                .sorted((one, other) -> compare(one, other, keyBytes))
                .mapToInt(Integer::intValue)
                .toArray();
        System.arraycopy(sorted, 0, rows, from, sorted.length);
    }

    private int compare(int one, int other, Map<Integer, byte[]> keyBytes) {
        int byCounter = Long.compare(counters[one], counters[other]);
        return byCounter != 0
                ? byCounter
                : ArrayComparison.compareUnsigned(
                        keyBytes.computeIfAbsent(one, this::keyBytes), keyBytes.computeIfAbsent(other, this::keyBytes));
    }

    private byte[] keyBytes(int row) {
        return out.keyBytes(map.key(row));
    }

    int size() {
        return rows.length;
    }

    /** Returns the key of the entry at a position. */
    K key(int place) {
        return map.key(rows[place]);
    }

    /** Returns the store of the entry at a position. */
    S store(int place) {
        return map.store(rows[place]);
    }

    /** Returns the number of dots in the store at a position. */
    int dots(int place) {
        return dots[rows[place]];
    }

    /** Passes on the dots of the store at a position. */
    void forEachDot(int place, DotConsumer action) {
        map.forEachDot(rows[place], action);
    }

    /**
     * Returns the end of the run that starts at a position: entries with one dot each, where the dots are consecutive. The first entry must
     * have exactly one dot.
     */
    int endOfRun(int place) {
        int first = rows[place];
        int end = place + 1;
        while (end < rows.length) {
            int row = rows[end];
            if (dots[row] != 1 || groups[row] != groups[first] || counters[row] - counters[first] != end - place) {
                break;
            }
            end++;
        }
        return end;
    }
}
