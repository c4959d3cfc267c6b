// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.List;
import org.crdt4j.causality.DotStore.Owner;
import org.jspecify.annotations.Nullable;

/**
 * The leaves of an {@link Order} in a persistent B+ tree. A leaf is found in O(log n) by its position, by its id, or by the index of a
 * visible element. A copy shares the tree; an editor copies the path to a leaf that is not its own.
 */
final class Leaves {

    /* A shared node cannot point to its parent, so `parents` has the id of the parent for the id of each node below the root's children.
     * Ids of leaves count up from 0, those of branches down from -2. Most edits are near the previous one, so a search starts at the leaf
     * that was found last. That is only a hint, which readers of a snapshot may overwrite at any time. */

    /**
     * The location of a node, with those of its ancestors.
     *
     * @param node the leaf or branch
     * @param parent its parent
     * @param slot its slot in the parent
     * @param leaf the position of its first leaf
     * @param before the number of visible elements before it
     * @param above the location of the parent, null for the root
     */
    record Finger(
            Object node,
            Branch parent,
            int slot,
            int leaf,
            int before,
            @Nullable Finger above) {

        Finger(Branch parent, int slot, int leaf, int before, @Nullable Finger above) {
            this(parent.child(slot), parent, slot, leaf, before, above);
        }

        Leaf get() {
            return (Leaf) node;
        }
    }

    private static final int FIRST_BRANCH = LongTree.NONE - 1;
    private static final Branch NO_LEAVES = new Branch(new Owner(), FIRST_BRANCH, 0);

    /* the greatest number of children of a branch */
    private final int width;
    private Branch root = NO_LEAVES;
    private LongTree parents = LongTree.EMPTY;
    private int nextBranch = FIRST_BRANCH - 1;
    private int size;
    private int length;
    private transient @Nullable Finger finger;

    /* the leaf that was made editable last */
    private @Nullable Finger opened;

    Leaves(Content content) {
        width = 2 * content.mostRuns;
    }

    /** Creates a copy that shares the tree. */
    Leaves(Leaves other) {
        width = other.width;
        root = other.root;
        parents = other.parents;
        nextBranch = other.nextBranch;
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
        Finger near = finger;
        return near != null && near.leaf == at ? near.get() : search(at, near);
    }

    private Leaf search(int at, @Nullable Finger near) {
        if (near != null) {
            int slot = near.slot + at - near.leaf;
            if (slot >= 0 && slot < near.parent.size()) {
                return near.parent.leaf(slot);
            }
        }
        return pointAt(at).get();
    }

    /** Returns the number of visible elements before a leaf, or before the end. */
    int shownBefore(int leaf) {
        return leaf == size ? length : pointAt(leaf).before;
    }

    private Finger pointAt(int at) {
        Finger found = finger;
        if (found == null || found.leaf != at) {
            found = null;
            do {
                Branch branch = found == null ? root : found.parent.branch(found.slot);
                found = below(found, branch, branch.slotAt(found == null ? at : at - found.leaf));
            } while (found.parent.height > 0);
            finger = found;
        }
        return found;
    }

    private static Finger below(@Nullable Finger above, Branch parent, int slot) {
        int leaf = above == null ? 0 : above.leaf;
        int before = above == null ? 0 : above.before;
        return new Finger(parent, slot, leaf + parent.leavesBefore(slot), before + parent.shownBefore(slot), above);
    }

    /** Returns the leaf of the visible element at an index. */
    Finger find(int index) {
        Finger near = finger;
        return near != null && index >= near.before && index - near.before < near.parent.shown(near.slot)
                ? near
                : pointAtIndex(index);
    }

    private Finger pointAtIndex(int index) {
        Finger found = null;
        Branch branch = root;
        int before = 0;
        int leaf = 0;
        while (true) {
            int slot = 0;
            for (int end = before + branch.shown(0); index >= end; end += branch.shown(++slot)) {
                before = end;
            }
            leaf += branch.leavesBefore(slot);
            found = new Finger(branch, slot, leaf, before, found);
            if (branch.height == 0) {
                finger = found;
                return found;
            }
            branch = branch.branch(slot);
        }
    }

    /** Returns the position of the leaf with an id, or -1 if there is none. */
    int positionOf(int id) {
        Finger found = id < 0 ? null : locate(id, 0);
        if (found == null) {
            return -1;
        }
        finger = found;
        return found.leaf;
    }

    private @Nullable Finger locate(int id, int heightOfParent) {
        Finger above = null;
        if (heightOfParent < root.height) {
            above = locate(parents.floor(id), heightOfParent + 1);
            if (above == null) {
                return null;
            }
        }
        Branch parent = above == null ? root : above.parent.branch(above.slot);
        int slot = parent.slotOf(id);
        return slot < 0 ? null : below(above, parent, slot);
    }

    /**
     * Returns a number of leaves, from a position on, that are the same objects as those from a position in another version; 0 only if
     * the first ones differ. Whole branches are skipped, so any shared stretch is passed in O(log n) calls.
     */
    int sharedFrom(int at, Leaves other, int otherAt) {
        Branch mine = root;
        Branch theirs = other.root;
        int left = at;
        int otherLeft = otherAt;
        while (true) {
            int height = Math.max(mine.height, theirs.height);
            int slot = mine.slotAt(left);
            int otherSlot = theirs.slotAt(otherLeft);
            left -= mine.height == height ? mine.leavesBefore(slot) : 0;
            otherLeft -= theirs.height == height ? theirs.leavesBefore(otherSlot) : 0;
            int shared = left == otherLeft ? sharedFrom(mine, slot, theirs, otherSlot) : 0;
            if (shared > 0 || height == 0) {
                return shared - left;
            }
            mine = mine.height == height ? mine.branch(slot) : mine;
            theirs = theirs.height == height ? theirs.branch(otherSlot) : theirs;
        }
    }

    private static int sharedFrom(Branch mine, int slot, Branch theirs, int otherSlot) {
        int most = Math.min(mine.size() - slot, theirs.size() - otherSlot);
        int leaves = 0;
        for (int next = 0; next < most && mine.child(slot + next) == theirs.child(otherSlot + next); next++) {
            leaves += mine.leaves(slot + next);
        }
        return leaves;
    }

    /** Returns the leaf at a position, after copying it and its ancestors where they are not the editor's. */
    Leaf editable(int at, Owner editor) {
        Finger edited = opened;
        return edited != null && edited.leaf == at && edited.get().key == editor ? edited.get() : open(at, editor);
    }

    private Leaf open(int at, Owner editor) {
        Finger found = pointAt(at);
        if (found.get().key != editor) {
            found = replace(found, found.get().copy(editor), editor);
            finger = found;
        }
        opened = found;
        return found.get();
    }

    /* Replaces a node by the editor's, and returns its new location. If a node is the editor's, so are its ancestors. */
    private Finger replace(Finger place, Object node, Owner editor) {
        Branch parent = place.parent.editable(editor);
        Finger above = place.above;
        if (above == null) {
            root = parent;
        } else if (parent != place.parent) {
            above = replace(above, parent, editor);
        }
        parent.replace(place.slot, node);
        return new Finger(parent, place.slot, place.leaf, place.before, above);
    }

    /** Records a change in the number of visible elements of the leaf that was made {@link #editable} last. */
    void grow(int by) {
        Finger edited = opened;
        for (Finger level = edited; level != null; level = level.above) {
            level.parent.grow(level.slot, by);
        }
        length += by;
        if (finger != edited) {
            finger = edited; // another one may count the elements of this leaf
        }
    }

    /** Adds a leaf at the end of a new tree, all of whose leaves have one key. */
    void add(Leaf leaf) {
        length = Math.addExact(length, leaf.shown());
        if (size == 0) {
            root = root.editable(leaf.key);
            root.insert(size++, leaf);
        } else {
            insertAfter(pointAt(size - 1), leaf, leaf.shown());
        }
    }

    /** Replaces an editable leaf by several with the same elements, one of which has its id. */
    void divide(int at, List<Leaf> parts) {
        Leaf first = parts.get(0);
        Finger place = pointAt(at);
        int lost = place.parent.shown(place.slot) - first.shown();
        place.parent.set(place.slot, first);
        adopt(place.parent, place.slot);
        opened = null;
        finger = new Finger(place.parent, place.slot, at, place.before, place.above);
        for (int part = 1; part < parts.size(); part++) {
            insertAfter(pointAt(at + part - 1), parts.get(part), parts.get(part).shown() - lost);
            lost = 0;
        }
    }

    /* Inserts a leaf, by which the ancestors gain a number of visible elements, and splits the branches that become too wide. */
    private void insertAfter(Finger previous, Leaf leaf, int gained) {
        opened = null;
        finger = null;
        size++;
        Branch branch = previous.parent;
        branch.insert(previous.slot + 1, leaf);
        adopt(branch, previous.slot + 1);
        for (Finger above = previous.above; above != null; above = above.above) {
            if (branch.size() > width) {
                Branch rest = branch.split(nextBranch--);
                above.parent.set(above.slot, branch);
                above.parent.insert(above.slot + 1, rest);
                adopt(above.parent, above.slot + 1);
                adoptAll(rest);
            } else {
                above.parent.addLeaf(above.slot, gained);
            }
            branch = above.parent;
        }
        if (branch.size() > width) {
            Branch rest = branch.split(nextBranch--);
            root = new Branch(branch.key, nextBranch--, branch.height + 1);
            root.insert(0, branch);
            root.insert(1, rest);
            adoptAll(branch);
            adoptAll(rest);
        }
    }

    private void adoptAll(Branch parent) {
        for (int slot = 0; slot < parent.size(); slot++) {
            adopt(parent, slot);
        }
    }

    private void adopt(Branch parent, int slot) {
        if (parent != root) {
            parents = parents.with(parent.id(slot), parent.id, parent.key);
        }
    }

    /** Copies visible elements into an array. */
    void copyUnits(int from, int to, Object target) {
        for (int index = from; index < to; ) {
            Finger found = find(index);
            Leaf leaf = found.get();
            int skipped = index - found.before;
            int count = Math.min(leaf.shown() - skipped, to - index);
            leaf.copyUnits(skipped, skipped + count, target, index - from);
            index += count;
        }
    }
}
