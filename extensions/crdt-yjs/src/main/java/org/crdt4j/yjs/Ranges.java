// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Arrays;

/** Ranges of clocks of one client; {@link #unite} sorts and merges them. */
final class Ranges {

    /* the first clock in the upper half, the end in the lower one */
    private long[] all = new long[2];
    private int size;

    void add(int clock, int end) {
        if (size > 0 && (int) all[size - 1] == clock) {
            all[size - 1] += end - clock;
            return;
        }
        if (size == all.length) {
            all = Arrays.copyOf(all, size * 2);
        }
        all[size++] = (long) clock << 32 | end;
    }

    void add(Item item) {
        add(item.clock, item.end());
    }

    void addAll(Ranges others) {
        for (int i = 0; i < others.size; i++) {
            add(others.clock(i), others.end(i));
        }
    }

    int size() {
        return size;
    }

    int clock(int i) {
        return (int) (all[i] >>> 32);
    }

    int end(int i) {
        return (int) all[i];
    }

    /** Returns the end of the last range, 0 if there is none. */
    int last() {
        return size == 0 ? 0 : end(size - 1);
    }

    Ranges unite() {
        if (size < 2) {
            return this;
        }
        Arrays.sort(all, 0, size);
        int last = 0;
        for (int i = 1; i < size; i++) {
            if (clock(i) <= end(last)) {
                all[last] = (all[last] & 0xffffffff00000000L) | Math.max(end(last), end(i));
            } else {
                all[++last] = all[i];
            }
        }
        size = last + 1;
        return this;
    }

    /** Returns whether a range contains a clock; the ranges must be {@linkplain #unite united}. */
    boolean covers(int clock) {
        return covers(clock, clock + 1);
    }

    /** Returns whether one range contains all clocks from one to another; the ranges must be {@linkplain #unite united}. */
    boolean covers(int clock, int end) {
        int place = Arrays.binarySearch(all, 0, size, (long) clock << 32 | Integer.MAX_VALUE);
        int before = -place - 2;
        return before >= 0 && end <= end(before);
    }
}
