// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;
import org.crdt4j.causality.DotStore.Owner;
import org.jspecify.annotations.Nullable;

/**
 * A node of a persistent B+ tree from {@code long} keys to {@code int} values; the root stands for the tree. An editor changes its own nodes
 * in place and copies the others. Keys are never removed.
 */
final class LongTree {

    /** The value below the lowest key. */
    static final int NONE = -1;

    static final LongTree EMPTY = new LongTree(new Owner(), new long[0], new int[0], null, 0);

    private static final int WIDTH = 32;

    private final Owner owner;

    /* ascending; in an inner node, the lowest key of each child */
    private long[] keys;
    private int[] values;
    private LongTree @Nullable [] children;
    private int size;

    private LongTree(Owner owner, long[] keys, int[] values, LongTree @Nullable [] children, int size) {
        this.owner = owner;
        this.keys = keys;
        this.values = values;
        this.children = children;
        this.size = size;
    }

    /** Returns the value of the greatest key up to a given one, or {@link #NONE}. */
    int floor(long key) {
        LongTree node = this;
        int slot = slotOf(key);
        while (slot >= 0 && node.children != null) {
            node = node.children[slot];
            slot = node.slotOf(key);
        }
        return slot < 0 ? NONE : node.values[slot];
    }

    /** Returns the lowest key above a given one, or {@link Long#MAX_VALUE}. */
    long keyAbove(long key) {
        int slot = slotOf(key);
        long below = slot >= 0 && children != null ? children[slot].keyAbove(key) : Long.MAX_VALUE;
        return below == Long.MAX_VALUE && slot + 1 < size ? keys[slot + 1] : below;
    }

    private int slotOf(long key) {
        int slot = size - 1;
        while (slot >= 0 && keys[slot] > key) {
            slot--;
        }
        return slot;
    }

    /** Returns the tree with a value for a key. */
    LongTree with(long key, int value, Owner editor) {
        LongTree root = editable(editor);
        LongTree rest = root.put(key, value);
        return rest == null
                ? root
                : new LongTree(
                        editor, new long[] {root.keys[0], rest.keys[0]}, EMPTY.values, new LongTree[] {root, rest}, 2);
    }

    private LongTree editable(Owner editor) {
        return owner == editor ? this : part(0, size, editor);
    }

    private LongTree part(int from, int to, Owner editor) {
        return new LongTree(
                editor,
                Arrays.copyOfRange(keys, from, to + 1),
                children == null ? Arrays.copyOfRange(values, from, to + 1) : values,
                children == null ? null : Arrays.copyOfRange(children, from, to + 1),
                to - from);
    }

    /* returns the new right sibling if this node had to be split */
    private @Nullable LongTree put(long key, int value) {
        int slot = slotOf(key);
        if (children == null) {
            if (slot < 0 || keys[slot] != key) {
                open(++slot, key);
            }
            values[slot] = value;
        } else {
            if (slot < 0) {
                keys[++slot] = key;
            }
            LongTree child = children[slot].editable(owner);
            children[slot] = child;
            LongTree rest = child.put(key, value);
            if (rest != null) {
                open(++slot, rest.keys[0]);
                children[slot] = rest;
            }
        }
        return size > WIDTH ? split(slot) : null;
    }

    private void open(int slot, long key) {
        if (size == keys.length) {
            int room = Math.min(WIDTH + 1, 2 * size + 2);
            keys = Arrays.copyOf(keys, room);
            values = children == null ? Arrays.copyOf(values, room) : values;
            children = children == null ? null : Arrays.copyOf(children, room);
        }
        Object column = children == null ? values : children;
        System.arraycopy(column, slot, column, slot + 1, size - slot);
        System.arraycopy(keys, slot, keys, slot + 1, size - slot);
        keys[slot] = key;
        size++;
    }

    /* most keys arrive in ascending order, and then leave nodes three quarters full */
    private LongTree split(int edited) {
        int kept = edited == WIDTH ? WIDTH * 3 / 4 : WIDTH / 2;
        LongTree rest = part(kept, size, owner);
        if (children != null) {
            Arrays.fill(children, kept, size, null);
        }
        size = kept;
        return rest;
    }
}
