// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;
import org.crdt4j.causality.DotStore.Owner;

/** An inner node of {@link Leaves}. Its children are all leaves or all branches. Only the holder of its key may edit it. */
final class Branch {

    final Owner key;
    final int id;

    /** The number of levels of branches below this one. */
    final int height;

    /* for each child: its id, and the numbers of its leaves and of its visible elements */
    private Object[] children;
    private int[] ids;
    private int[] leaves;
    private int[] shown;
    private int size;

    Branch(Owner key, int id, int height) {
        this.key = key;
        this.id = id;
        this.height = height;
        children = new Object[1];
        ids = new int[1];
        leaves = new int[1];
        shown = new int[1];
    }

    private Branch(Owner key, int id, Branch other, int from) {
        this.key = key;
        this.id = id;
        height = other.height;
        size = other.size - from;
        int to = Math.max(1, other.size);
        children = Arrays.copyOfRange(other.children, from, to);
        ids = Arrays.copyOfRange(other.ids, from, to);
        leaves = Arrays.copyOfRange(other.leaves, from, to);
        shown = Arrays.copyOfRange(other.shown, from, to);
    }

    /** Returns this branch, or a copy that an editor may change. */
    Branch editable(Owner editor) {
        return key == editor ? this : new Branch(editor, id, this, 0);
    }

    int size() {
        return size;
    }

    Object child(int slot) {
        return children[slot];
    }

    Branch branch(int slot) {
        return (Branch) children[slot];
    }

    Leaf leaf(int slot) {
        return (Leaf) children[slot];
    }

    int id(int slot) {
        return ids[slot];
    }

    int leaves(int slot) {
        return leaves[slot];
    }

    int shown(int slot) {
        return shown[slot];
    }

    /** Returns the slot of the child with an id, or -1. */
    int slotOf(int child) {
        int slot = size - 1;
        while (slot >= 0 && ids[slot] != child) {
            slot--;
        }
        return slot;
    }

    /** Returns the slot of the child that contains the leaf at a position. */
    int slotAt(int leaf) {
        if (height == 0) {
            return leaf;
        }
        int slot = 0;
        for (int left = leaf - leaves[0]; left >= 0; left -= leaves[slot]) {
            slot++;
        }
        return slot;
    }

    int leavesBefore(int slot) {
        return height == 0 ? slot : sum(leaves, slot);
    }

    int shownBefore(int slot) {
        return sum(shown, slot);
    }

    private static int sum(int[] counts, int end) {
        int sum = 0;
        for (int slot = 0; slot < end; slot++) {
            sum += counts[slot];
        }
        return sum;
    }

    void grow(int slot, int by) {
        shown[slot] += by;
    }

    /** Records that a child has one more leaf, and more visible elements. */
    void addLeaf(int slot, int gained) {
        leaves[slot]++;
        shown[slot] += gained;
    }

    /** Replaces a child by a copy of it. */
    void replace(int slot, Object copy) {
        children[slot] = copy;
    }

    /** Replaces a child, and counts its contents. */
    void set(int slot, Object child) {
        children[slot] = child;
        if (child instanceof Branch branch) {
            ids[slot] = branch.id;
            leaves[slot] = branch.leavesBefore(branch.size);
            shown[slot] = branch.shownBefore(branch.size);
        } else {
            ids[slot] = ((Leaf) child).id;
            leaves[slot] = 1;
            shown[slot] = ((Leaf) child).shown();
        }
    }

    void insert(int slot, Object child) {
        if (size == children.length) {
            int room = size + 1 + size / 2;
            children = Arrays.copyOf(children, room);
            ids = Arrays.copyOf(ids, room);
            leaves = Arrays.copyOf(leaves, room);
            shown = Arrays.copyOf(shown, room);
        }
        System.arraycopy(children, slot, children, slot + 1, size - slot);
        System.arraycopy(ids, slot, ids, slot + 1, size - slot);
        System.arraycopy(leaves, slot, leaves, slot + 1, size - slot);
        System.arraycopy(shown, slot, shown, slot + 1, size - slot);
        size++;
        set(slot, child);
    }

    /** Moves the second half of the children into a new branch. */
    Branch split(int newId) {
        int kept = (size + 1) / 2;
        Branch rest = new Branch(key, newId, this, kept);
        Arrays.fill(children, kept, size, null);
        size = kept;
        return rest;
    }
}
