// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;
import java.util.List;

/** The leaves of an {@link Order}, with the number of visible elements in each. */
final class Leaves {

    /* `shown` counts the visible elements of each leaf, and `sums` those of each GROUP of leaves. Most edits are near the previous one,
     * so a search starts at the leaf that was found last. That is only a hint, which readers of a snapshot may overwrite at any time. */

    /** A leaf, and the number of visible elements before it. */
    record Finger(int leaf, int before) {}

    private static final Finger BEGINNING = new Finger(0, 0);
    private static final int GROUP = 64;
    private static final int NEAR = 8;

    private Leaf[] leaves;
    private int[] shown;
    private int[] sums;
    private int size;
    private int length;
    private Finger finger = BEGINNING;

    Leaves() {
        leaves = new Leaf[1];
        shown = new int[1];
        sums = new int[1];
    }

    /** Takes the leaves of a {@link LeafPacker}. */
    Leaves(List<Leaf> parts) {
        size = parts.size();
        leaves = new Leaf[Math.max(1, size)];
        shown = new int[leaves.length];
        sums = new int[1];
        put(0, parts);
        length = Arrays.stream(shown).reduce(0, Math::addExact);
        sumFrom(0);
    }

    /** Creates a copy that shares the leaves. */
    Leaves(Leaves other) {
        leaves = other.leaves.clone();
        shown = other.shown.clone();
        sums = other.sums.clone();
        size = other.size;
        length = other.length;
        finger = other.finger;
    }

    int size() {
        return size;
    }

    /** Returns the number of visible elements. */
    int length() {
        return length;
    }

    Leaf get(int at) {
        return leaves[at];
    }

    /** Returns the lowest present name in a range, or {@code high + 1} if there is none. */
    long firstOf(long low, long high) {
        long first = high + 1;
        for (int leaf = 0; leaf < size; leaf++) {
            first = leaves[leaf].firstOf(low, first - 1);
        }
        return first;
    }

    /** Replaces a leaf by one with the same elements. */
    void set(int at, Leaf leaf) {
        leaves[at] = leaf;
    }

    void addFirst(Leaf leaf) {
        leaves[0] = leaf;
        size = 1;
    }

    /** Returns the leaf of the visible element at an index. */
    Finger find(int index) {
        Finger start = finger;
        int leaf = start.leaf;
        int before = start.before;
        if (index >= before && index < before + shown[leaf]) {
            return start;
        }
        int nearest = Math.max(0, leaf - NEAR);
        while (index < before && leaf > nearest) {
            before -= shown[--leaf];
        }
        int furthest = Math.min(size, leaf + NEAR);
        while (index >= before && leaf < furthest && index >= before + shown[leaf]) {
            before += shown[leaf++];
        }
        Finger found = index < before || leaf == furthest ? search(index) : new Finger(leaf, before);
        finger = found;
        return found;
    }

    private Finger search(int index) {
        int before = 0;
        int group = 0;
        while (index >= before + sums[group]) {
            before += sums[group++];
        }
        int leaf = group * GROUP;
        while (index >= before + shown[leaf]) {
            before += shown[leaf++];
        }
        return new Finger(leaf, before);
    }

    /** Returns the number of visible elements before a leaf. */
    int shownBefore(int leaf) {
        Finger start = finger;
        int before = start.before;
        if (Math.abs(leaf - start.leaf) > GROUP) {
            before = 0;
            for (int group = 0; group < leaf / GROUP; group++) {
                before += sums[group];
            }
            for (int next = leaf / GROUP * GROUP; next < leaf; next++) {
                before += shown[next];
            }
        } else {
            for (int next = start.leaf; next < leaf; next++) {
                before += shown[next];
            }
            for (int next = start.leaf; next > leaf; next--) {
                before -= shown[next - 1];
            }
        }
        finger = new Finger(leaf, before);
        return before;
    }

    /** Records a change in the number of visible elements of a leaf. */
    void grow(int at, int by) {
        shown[at] += by;
        sums[at / GROUP] += by;
        length += by;
        Finger before = finger;
        if (before.leaf > at) {
            finger = new Finger(before.leaf, before.before + by);
        }
    }

    /** Replaces a leaf by several, and returns how many were added. */
    int divide(int at, List<Leaf> parts) {
        int added = parts.size() - 1;
        if (size + added > leaves.length) {
            int room = Math.max(size + added, size + (size >> 1));
            leaves = Arrays.copyOf(leaves, room);
            shown = Arrays.copyOf(shown, room);
        }
        System.arraycopy(leaves, at + 1, leaves, at + 1 + added, size - at - 1);
        System.arraycopy(shown, at + 1, shown, at + 1 + added, size - at - 1);
        size += added;
        put(at, parts);
        finger = BEGINNING;
        if (added == 1 && sums.length * GROUP >= leaves.length) {
            shiftSums(at);
        } else {
            sumFrom(at / GROUP);
        }
        return added;
    }

    /* After a leaf was divided in two, each group from there on has passed its last leaf to the next. */
    private void shiftSums(int at) {
        for (int group = at / GROUP + 1; group * GROUP < size; group++) {
            sums[group - 1] -= shown[group * GROUP];
            sums[group] += shown[group * GROUP];
        }
    }

    private void put(int at, List<Leaf> parts) {
        for (int index = 0; index < parts.size(); index++) {
            leaves[at + index] = parts.get(index);
            shown[at + index] = parts.get(index).shown();
        }
    }

    private void sumFrom(int group) {
        sums = Arrays.copyOf(sums, (leaves.length + GROUP - 1) / GROUP);
        for (int next = group; next < sums.length; next++) {
            int sum = 0;
            for (int leaf = next * GROUP; leaf < Math.min(size, (next + 1) * GROUP); leaf++) {
                sum += shown[leaf];
            }
            sums[next] = sum;
        }
    }

    /** Copies visible elements into an array. */
    void copyUnits(int from, int to, Object target) {
        int left = to - from;
        if (left == 0) {
            return;
        }
        Finger first = find(from);
        int skipped = from - first.before;
        for (int leaf = first.leaf; left > 0; leaf++) {
            int count = Math.min(shown[leaf] - skipped, left);
            leaves[leaf].copyUnits(skipped, skipped + count, target, to - from - left);
            left -= count;
            skipped = 0;
        }
    }
}
