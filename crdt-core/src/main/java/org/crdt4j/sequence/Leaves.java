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
     * The location of a leaf.
     *
     * @param parent its parent
     * @param slot its slot in the parent
     * @param leaf its position
     * @param before the number of visible elements before it
     */
    record Finger(Branch parent, int slot, int leaf, int before) {}

    /** One level of the path from a leaf up to the root. */
    private record Path(Branch branch, int slot, @Nullable Path above) {}

    private static final int FIRST_BRANCH = LongTree.NONE - 1;
    private static final Branch NO_LEAVES = new Branch(new Owner(), FIRST_BRANCH, 0);

    private final int width;
    private Branch root = NO_LEAVES;
    private LongTree parents = LongTree.EMPTY;
    private int nextBranch = FIRST_BRANCH - 1;
    private int size;
    private int length;
    private transient @Nullable Finger finger;

    /* the leaf that was made editable last, its position, and its path */
    private @Nullable Leaf open;
    private int openAt = -1;
    private @Nullable Path path;

    Leaves(Content content) {
        width = content.mostRuns;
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
        Leaf edited = open;
        return at == openAt && edited != null ? edited : search(at);
    }

    private Leaf search(int at) {
        Finger near = finger;
        if (near != null) {
            int slot = near.slot + at - near.leaf;
            if (slot >= 0 && slot < near.parent.size()) {
                return near.parent.leaf(slot);
            }
        }
        Finger found = pointAt(at);
        return found.parent.leaf(found.slot);
    }

    /** Returns the number of visible elements before a leaf, or before the end. */
    int shownBefore(int leaf) {
        Finger near = finger;
        return leaf == size ? length : near != null && near.leaf == leaf ? near.before : pointAt(leaf).before;
    }

    private Finger pointAt(int at) {
        Branch branch = root;
        int left = at;
        int before = 0;
        while (branch.height > 0) {
            int slot = 0;
            for (; left >= branch.leaves(slot); slot++) {
                left -= branch.leaves(slot);
                before += branch.shown(slot);
            }
            branch = branch.branch(slot);
        }
        Finger found = new Finger(branch, left, at, before + branch.shownBefore(left));
        finger = found;
        return found;
    }

    /** Returns the leaf of the visible element at an index. */
    Finger find(int index) {
        Finger near = finger;
        return near != null && index >= near.before && index - near.before < near.parent.shown(near.slot)
                ? near
                : pointAtIndex(index);
    }

    private Finger pointAtIndex(int index) {
        Branch branch = root;
        int left = index;
        int leaf = 0;
        while (true) {
            int slot = 0;
            for (; left >= branch.shown(slot); slot++) {
                left -= branch.shown(slot);
                leaf += branch.leaves(slot);
            }
            if (branch.height == 0) {
                Finger found = new Finger(branch, slot, leaf, index - left);
                finger = found;
                return found;
            }
            branch = branch.branch(slot);
        }
    }

    /** Returns the position of the leaf with an id, or -1 if there is none. */
    int positionOf(int id) {
        Path found = id < 0 ? null : pathTo(id, 0);
        int position = found == null ? -1 : 0;
        for (; found != null; found = found.above) {
            position += found.branch.leavesBefore(found.slot);
        }
        return position;
    }

    private @Nullable Path pathTo(int id, int heightOfParent) {
        Path above = null;
        if (heightOfParent < root.height) {
            above = pathTo(parents.floor(id), heightOfParent + 1);
            if (above == null) {
                return null;
            }
        }
        Branch parent = above == null ? root : above.branch.branch(above.slot);
        int slot = parent.slotOf(id);
        return slot < 0 ? null : new Path(parent, slot, above);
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
        Leaf edited = open;
        return at == openAt && edited != null && edited.key == editor ? edited : open(at, editor);
    }

    private Leaf open(int at, Owner editor) {
        Path found = editablePath(at, editor);
        Leaf leaf = found.branch.leaf(found.slot);
        if (leaf.key != editor) {
            leaf = leaf.copy(editor);
            found.branch.replace(found.slot, leaf);
        }
        open = leaf;
        openAt = at;
        path = found;
        return leaf;
    }

    private Path editablePath(int at, Owner editor) {
        if (root.key != editor) {
            root = root.editable(editor);
        }
        Branch branch = root;
        Path above = null;
        int left = at;
        while (branch.height > 0) {
            int slot = 0;
            for (; left >= branch.leaves(slot); slot++) {
                left -= branch.leaves(slot);
            }
            if (branch.branch(slot).key != editor) {
                branch.replace(slot, branch.branch(slot).editable(editor));
            }
            above = new Path(branch, slot, above);
            branch = branch.branch(slot);
        }
        Finger near = finger;
        if (near != null && near.parent != branch) {
            finger = null; // it may point to the branch that was just copied
        }
        return new Path(branch, left, above);
    }

    /** Records a change in the number of visible elements of the leaf that was made {@link #editable} last. */
    void grow(int by) {
        for (Path level = path; level != null; level = level.above) {
            level.branch.grow(level.slot, by);
        }
        length += by;
        Finger near = finger;
        if (near != null && near.leaf > openAt) {
            finger = null;
        }
    }

    /** Adds a leaf at the end. */
    void add(Leaf leaf) {
        length = Math.addExact(length, leaf.shown());
        if (size == 0) {
            root = root.editable(leaf.key);
            root.insert(size++, leaf);
        } else {
            insertAfter(editablePath(size - 1, leaf.key), leaf);
        }
    }

    /** Replaces a leaf by several with the same elements, one of which has its id. */
    void divide(int at, List<Leaf> parts) {
        Owner editor = parts.get(0).key;
        Path first = editablePath(at, editor);
        first.branch.set(first.slot, parts.get(0));
        adopt(first.branch, first.slot);
        recount(first);
        for (int part = 1; part < parts.size(); part++) {
            insertAfter(editablePath(at + part - 1, editor), parts.get(part));
        }
    }

    private void insertAfter(Path previous, Leaf leaf) {
        previous.branch.insert(previous.slot + 1, leaf);
        adopt(previous.branch, previous.slot + 1);
        size++;
        recount(previous);
    }

    /* Updates the counts along a path whose lowest branch has changed, and splits the branches that are too wide. */
    private void recount(Path changed) {
        open = null;
        openAt = -1;
        path = null;
        finger = null;
        Branch branch = changed.branch;
        for (Path above = changed.above; above != null; above = above.above) {
            Branch rest = branch.size() > width ? branch.split(nextBranch--) : null;
            above.branch.set(above.slot, branch);
            if (rest != null) {
                above.branch.insert(above.slot + 1, rest);
                adopt(above.branch, above.slot + 1);
                adoptAll(rest);
            }
            branch = above.branch;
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
            Leaf leaf = found.parent.leaf(found.slot);
            int skipped = index - found.before;
            int count = Math.min(leaf.shown() - skipped, to - index);
            leaf.copyUnits(skipped, skipped + count, target, index - from);
            index += count;
        }
    }
}
