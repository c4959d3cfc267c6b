// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;

/** Maps the name of each element of an {@link Order} to its leaf. */
final class NameIndex {

    /* Ascending names in blocks. If an element exists, it is in the leaf of the greatest entry up to its name, so any number of
     * consecutive names in one leaf take one entry. */

    private static final int MOST = 128;

    private long[][] names = {new long[8]};
    private int[][] leaves = {new int[8]};
    private int[] sizes = {0};
    private int blocks = 1;
    private int recent;

    /* for each author: the greatest name, and its leaf */
    private long[] greatest = new long[4];
    private int[] latest = new int[4];

    /** Returns the only leaf that may contain an element, or -1. */
    int find(long name) {
        int block = blockOf(name);
        int at = floor(block, name);
        return at < 0 ? -1 : leaves[block][at];
    }

    private int blockOf(long name) {
        if (names[recent][0] <= name && (recent + 1 == blocks || names[recent + 1][0] > name)) {
            return recent;
        }
        int low = 0;
        int high = blocks - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (names[middle][0] <= name) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        recent = low;
        return low;
    }

    private int floor(int block, long name) {
        long[] ascending = names[block];
        int low = -1;
        int high = sizes[block] - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (ascending[middle] <= name) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Records the leaf of elements with consecutive names. */
    void put(long first, int length, int leaf) {
        int author = Authors.authorOf(first);
        if (author >= greatest.length) {
            greatest = Arrays.copyOf(greatest, Math.max(author + 1, 2 * greatest.length));
            latest = Arrays.copyOf(latest, greatest.length);
        }
        long end = first + length;
        boolean isLast = first > greatest[author];
        if (isLast && greatest[author] != 0 && latest[author] == leaf) {
            greatest[author] = end - 1;
            return;
        }
        int after = isLast ? leaf : find(end);
        boolean isKnown = isLast || end > greatest[author] || isEntry(end);
        if (end > greatest[author]) {
            greatest[author] = end - 1;
            latest[author] = leaf;
        }
        int block = blockOf(end - 1);
        int at = floor(block, end - 1);
        while (at >= 0 && names[block][at] >= first) {
            take(block, at);
            block = blockOf(end - 1);
            at = floor(block, end - 1);
        }
        if (at < 0 || leaves[block][at] != leaf || Authors.authorOf(names[block][at]) != author) {
            add(block, at + 1, first, leaf);
        }
        if (!isKnown && after != leaf) {
            block = blockOf(end);
            add(block, floor(block, end) + 1, end, after);
        }
    }

    private boolean isEntry(long name) {
        int block = blockOf(name);
        int at = floor(block, name);
        return at >= 0 && names[block][at] == name;
    }

    private void take(int block, int at) {
        int after = --sizes[block] - at;
        System.arraycopy(names[block], at + 1, names[block], at, after);
        System.arraycopy(leaves[block], at + 1, leaves[block], at, after);
        if (sizes[block] == 0 && blocks > 1) {
            blocks--;
            System.arraycopy(names, block + 1, names, block, blocks - block);
            System.arraycopy(leaves, block + 1, leaves, block, blocks - block);
            System.arraycopy(sizes, block + 1, sizes, block, blocks - block);
            recent = 0;
        }
    }

    private void add(int block, int at, long name, int leaf) {
        int size = sizes[block];
        if (size == MOST) {
            divide(block, at == size ? size - 1 : size / 2);
            int kept = sizes[block];
            add(at > kept ? block + 1 : block, at > kept ? at - kept : at, name, leaf);
            return;
        }
        if (size == names[block].length) {
            names[block] = Arrays.copyOf(names[block], 2 * size);
            leaves[block] = Arrays.copyOf(leaves[block], 2 * size);
        }
        System.arraycopy(names[block], at, names[block], at + 1, size - at);
        System.arraycopy(leaves[block], at, leaves[block], at + 1, size - at);
        names[block][at] = name;
        leaves[block][at] = leaf;
        sizes[block]++;
    }

    private void divide(int block, int kept) {
        if (blocks == names.length) {
            names = Arrays.copyOf(names, 2 * blocks);
            leaves = Arrays.copyOf(leaves, 2 * blocks);
            sizes = Arrays.copyOf(sizes, 2 * blocks);
        }
        System.arraycopy(names, block + 1, names, block + 2, blocks - block - 1);
        System.arraycopy(leaves, block + 1, leaves, block + 2, blocks - block - 1);
        System.arraycopy(sizes, block + 1, sizes, block + 2, blocks - block - 1);
        blocks++;
        names[block + 1] = Arrays.copyOf(Arrays.copyOfRange(names[block], kept, MOST), MOST);
        leaves[block + 1] = Arrays.copyOf(Arrays.copyOfRange(leaves[block], kept, MOST), MOST);
        sizes[block + 1] = MOST - kept;
        sizes[block] = kept;
    }
}
