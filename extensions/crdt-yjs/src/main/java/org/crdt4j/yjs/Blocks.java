// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An index of the positions in a sequence: adjacent items form blocks, which know the number of visible elements in them. */
final class Blocks {

    private final int most;
    private @Nullable Block head;

    /* the block of the last lookup, and its start index */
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
                block.previous = last;
                if (last == null) {
                    head = block;
                } else {
                    last.next = block;
                }
                last = block;
            }
            item.block = last;
            last.count(item, 1);
        }
    }

    private Block head() {
        return Objects.requireNonNull(head);
    }

    private static Block blockOf(Item item) {
        return Objects.requireNonNull(item.block);
    }

    /** Invalidates the last lookup, since remote edits may have changed the elements before its block. */
    void forget() {
        near = null;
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
            head = block;
            near = null;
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
        second.previous = block;
        second.next = block.next;
        if (block.next != null) {
            block.next.previous = second;
        }
        block.next = second;
        for (Item moved = item; moved != null && moved.block == block; moved = moved.right) {
            block.count(moved, -1);
            moved.block = second;
            second.count(moved, 1);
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
            block.countMark(-1);
        } else if (item.isCountable()) {
            block.visible -= item.length;
        }
    }

    /** Records that an item is taken out of the sequence; it must still have its neighbours. */
    void removed(Item item) {
        Block block = blockOf(item);
        block.count(item, -1);
        item.block = null;
        near = null;
        if (block.items > 0) {
            if (block.first == item) {
                block.first = Objects.requireNonNull(item.right);
            }
            return;
        }
        if (block.previous == null) {
            head = block.next;
        } else {
            block.previous.next = block.next;
        }
        if (block.next != null) {
            block.next.previous = block.previous;
        }
    }

    /** Records that {@code right} was merged into its left neighbour. */
    void merged(Item left, Item right) {
        Block from = blockOf(right);
        Block to = blockOf(left);
        int length = right.visible();
        from.items--;
        from.visible -= length;
        to.visible += length;
        if (from != to) {
            if (near == from) {
                nearStart += length;
            }
            if (from.items == 0) {
                from.previous().next = from.next;
                if (from.next != null) {
                    from.next.previous = from.previous;
                }
                if (near == from) {
                    near = null;
                }
            } else if (from.first == right) {
                from.first = Objects.requireNonNull(right.right);
            }
        }
        right.block = null;
    }

    /** Returns the visible element before an index between 1 and the length of the sequence. */
    Place before(int index) {
        Block block = near;
        int start = nearStart;
        if (block == null) {
            block = head();
            start = 0;
        }
        while (start >= index) {
            block = block.previous();
            start -= block.visible;
        }
        while (start + block.visible < index) {
            start += block.visible;
            block = block.next();
        }
        near = block;
        nearStart = start;
        Item item = block.first;
        while (start + item.visible() < index) {
            start += item.visible();
            item = Objects.requireNonNull(item.right);
        }
        return new Place(item, index - start);
    }

    /** Returns the index of the first element of an item; for an invisible item, the index of the next visible element. */
    int indexOf(Item item) {
        int at = 0;
        for (Block block = head(); block != item.block; block = block.next()) {
            at += block.visible;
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
        for (Block block = head(); block != last; block = block.next()) {
            if (block.marks > 0) {
                block.attributes().forEach((name, value) -> Marks.set(all, name, value));
            }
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
        int at = 0;
        Item item = branch.start;
        for (Block block = head; block != null; block = block.next) {
            int visible = 0;
            int items = 0;
            if ((block == near && nearStart != at) || block.first != item) {
                throw new IllegalStateException("a block starts elsewhere");
            }
            while (item != null && item.block == block) {
                visible += item.visible();
                items++;
                item = item.right;
            }
            if (visible != block.visible || items != block.items) {
                throw new IllegalStateException("a block has " + items + " items with " + visible
                        + " visible elements, not " + block.items + " with " + block.visible);
            }
            at += visible;
        }
        if (item != null || at != branch.length) {
            throw new IllegalStateException("blocks of " + at + " visible elements, not " + branch.length);
        }
    }
}
