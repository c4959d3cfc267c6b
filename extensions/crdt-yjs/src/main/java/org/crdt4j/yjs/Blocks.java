// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An index of the positions in a sequence. Adjacent items form blocks, and the blocks are the leaves of a B-tree whose nodes know the number
 * of visible elements below them. So a lookup takes O(log n) wherever the last one was. Nodes are split when they are full, and removed when
 * they are empty.
 */
final class Blocks {

    private static final int MAX_CHILDREN = 16;

    private final int most;
    private @Nullable BlockNode root;

    /* Typing stays in one block, so this keeps the block of the last lookup and its start index until another block changes. */
    private @Nullable Block near;
    private int nearStart;

    /** A visible element: its item, and the number of the item's elements up to and including it. */
    record Place(Item item, int offset) {}

    Blocks(Branch branch) {
        most = branch.store.itemsInABlock;
        Block last = null;
        for (Item item = branch.start; item != null; item = item.right) {
            if (last == null || last.items == most / 2) {
                Block block = new Block(this, item);
                if (last == null) {
                    root = block;
                } else {
                    insertAfter(last, block);
                }
                last = block;
            }
            item.block = last;
            last.count(item, 1);
        }
    }

    private static Block blockOf(Item item) {
        return Objects.requireNonNull(item.block);
    }

    /** Records that the number of visible elements in a block changes. */
    void resized(Block block) {
        if (block != near) {
            near = null;
        }
    }

    void added(Item item) {
        Block block;
        if (item.left != null) {
            block = blockOf(item.left);
        } else if (item.right != null) {
            block = blockOf(item.right);
            block.first = item;
        } else {
            block = new Block(this, item);
            root = block;
        }
        item.block = block;
        block.count(item, 1);
        if (block.items > most) {
            split(block);
        }
    }

    private void split(Block block) {
        Item item = block.first;
        for (int i = block.items / 2; i > 0; i--) {
            item = Objects.requireNonNull(item.right);
        }
        Block second = new Block(this, item);
        insertAfter(block, second);
        for (Item moved = item; moved != null && moved.block == block; moved = moved.right) {
            block.count(moved, -1);
            moved.block = second;
            second.count(moved, 1);
        }
    }

    private void insertAfter(BlockNode node, BlockNode next) {
        BlockGroup group = node.parent;
        if (group == null) {
            group = new BlockGroup();
            group.insert(0, node);
            root = group;
        }
        group.insert(group.children.indexOf(node) + 1, next);
        if (group.children.size() > Math.min(most, MAX_CHILDREN)) {
            BlockGroup second = new BlockGroup();
            insertAfter(group, second);
            while (second.children.size() < group.children.size() - 1) {
                BlockNode moved = group.children.get(group.children.size() - 1);
                group.remove(moved);
                second.insert(0, moved);
            }
        }
    }

    private void removeEmpty(BlockNode node) {
        BlockGroup group = node.parent;
        if (group == null) {
            root = null;
            return;
        }
        group.remove(node);
        if (group.children.isEmpty()) {
            removeEmpty(group);
        }
    }

    /** Records that an item was split; {@code tail} is the second part, to its right. */
    void cut(Item item, Item tail) {
        Block block = blockOf(item);
        tail.block = block;
        block.items++;
        if (block.items > most) {
            split(block);
        }
    }

    /** Records that an item was deleted. */
    void deleted(Item item) {
        Block block = blockOf(item);
        if (item.kind == Item.FORMAT) {
            block.add(0, -1);
        } else if (item.isCountable()) {
            block.add(-item.length, 0);
        }
    }

    /** Records that an item is taken out of the sequence; it must still have its neighbours. */
    void removed(Item item) {
        Block block = blockOf(item);
        block.count(item, -1);
        item.block = null;
        if (block.items == 0) {
            removeEmpty(block);
        } else if (block.first == item) {
            block.first = Objects.requireNonNull(item.right);
        }
    }

    /** Records that {@code right} was merged into its left neighbour. */
    void merged(Item left, Item right) {
        Block from = blockOf(right);
        Block to = blockOf(left);
        from.items--;
        if (from != to) {
            from.add(-right.visible(), 0);
            to.add(right.visible(), 0);
            if (from.items == 0) {
                removeEmpty(from);
            } else if (from.first == right) {
                from.first = Objects.requireNonNull(right.right);
            }
        }
        right.block = null;
    }

    /** Returns the visible element before an index between 1 and the length of the sequence. */
    Place before(int index) {
        if (near == null || index <= nearStart || index > nearStart + near.visible) {
            findBlockBefore(index);
        }
        Item item = Objects.requireNonNull(near).first;
        int start = nearStart;
        while (start + item.visible() < index) {
            start += item.visible();
            item = Objects.requireNonNull(item.right);
        }
        return new Place(item, index - start);
    }

    private void findBlockBefore(int index) {
        BlockNode node = Objects.requireNonNull(root);
        int start = 0;
        while (node instanceof BlockGroup group) {
            node = group.children.get(0);
            for (int next = 1; start + node.visible < index; next++) {
                start += node.visible;
                node = group.children.get(next);
            }
        }
        near = (Block) node;
        nearStart = start;
    }

    /** Returns the index of the first element of an item; for an invisible item, the index of the next visible element. */
    int indexOf(Item item) {
        int at = 0;
        for (BlockNode node = blockOf(item); node.parent != null; node = node.parent) {
            at += node.parent.visibleBefore(node);
        }
        for (Item other = blockOf(item).first; other != item; other = Objects.requireNonNull(other.right)) {
            at += other.visible();
        }
        return at;
    }

    /** Returns the attributes in effect after an item, or at the beginning. */
    Map<String, @Nullable Object> attributesAfter(@Nullable Item item) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        if (item == null) {
            return all;
        }
        Block last = blockOf(item);
        if (last.parent != null) {
            last.parent.applyMarksBefore(last, all);
        }
        for (Item each = last.first; ; each = Objects.requireNonNull(each.right)) {
            if (each.isActiveMark()) {
                Marks.set(all, each.mark().name(), each.mark().value());
            }
            if (each == item) {
                return all;
            }
        }
    }

    /** Compares the totals with the items, for tests: a wrong position would not show as a difference between replicas. */
    void check(Branch branch) {
        Item rest = root == null ? branch.start : check(root, branch.start);
        int visible = root == null ? 0 : root.visible;
        if (rest != null || visible != branch.length) {
            throw new IllegalStateException("blocks of " + visible + " visible elements, not " + branch.length);
        }
    }

    /* Checks a node that has to begin with an item, and returns the item after it. */
    private static @Nullable Item check(BlockNode node, @Nullable Item start) {
        Item item = start;
        int visible = 0;
        int marks = 0;
        boolean isLinked = true;
        if (node instanceof BlockGroup group) {
            for (BlockNode child : group.children) {
                item = check(child, item);
                visible += child.visible;
                marks += child.marks;
                isLinked &= child.parent == group;
            }
        } else if (node instanceof Block block) {
            int items = 0;
            for (; item != null && item.block == block; item = item.right) {
                visible += item.visible();
                marks += item.isActiveMark() ? 1 : 0;
                items++;
            }
            isLinked = block.first == start && block.items == items;
        }
        if (!isLinked || visible != node.visible || marks != node.marks) {
            throw new IllegalStateException("a node of the blocks has " + visible + " visible elements and " + marks
                    + " marks, and counts " + node.visible + " and " + node.marks + (isLinked ? "" : " elsewhere"));
        }
        return item;
    }
}
