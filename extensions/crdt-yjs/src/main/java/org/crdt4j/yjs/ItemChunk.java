// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Some consecutive items of {@link PlacedItems}. The indexes of its methods count from its own first item. */
final class ItemChunk {

    /** The number of items in the chunks before this one. */
    int start;

    private @Nullable Item[] items = new Item[4];

    /* the clocks of the items, so that a search reads no item */
    private int[] clocks = new int[4];
    private int size;

    /* the result of the latest search; the next one is usually near it */
    private int found;

    int size() {
        return size;
    }

    Item get(int index) {
        return Objects.requireNonNull(items[index]);
    }

    int firstClock() {
        return clocks[0];
    }

    int lastClock() {
        return clocks[size - 1];
    }

    /** Returns the index of the item with an element, which must be present. */
    int indexOf(int clock) {
        int[] all = clocks;
        if (all[size - 1] <= clock) {
            return size - 1;
        }
        for (int near = Math.min(found + 2, size - 1); near > 0 && near >= found - 2; near--) {
            if (all[near] > clock && all[near - 1] <= clock) {
                found = near - 1;
                return found;
            }
        }
        int low = 0;
        for (int left = size; left > 1; left -= left >>> 1) {
            int half = left >>> 1;
            low += half & ~((clock - all[low + half]) >> 31); // without a branch, which could not be predicted
        }
        found = low;
        return low;
    }

    void insert(int index, Item item) {
        if (size == items.length) {
            items = Arrays.copyOf(items, size + (size >> 1) + 4);
            clocks = Arrays.copyOf(clocks, items.length);
        }
        if (index < size) {
            System.arraycopy(items, index, items, index + 1, size - index);
            System.arraycopy(clocks, index, clocks, index + 1, size - index);
        }
        items[index] = item;
        clocks[index] = item.clock;
        size++;
    }

    void remove(int from, int count) {
        System.arraycopy(items, from + count, items, from, size - from - count);
        System.arraycopy(clocks, from + count, clocks, from, size - from - count);
        Arrays.fill(items, size - count, size, null);
        size -= count;
        if (size < items.length / 4 - 4) { // otherwise many items that were merged would keep their room
            items = Arrays.copyOf(items, 2 * size + 4);
            clocks = Arrays.copyOf(clocks, items.length);
        }
    }

    /** Moves the items from an index on into a new chunk, and returns that. */
    ItemChunk split(int index) {
        ItemChunk second = new ItemChunk();
        second.start = start + index;
        second.items = Arrays.copyOfRange(items, index, size);
        second.clocks = Arrays.copyOfRange(clocks, index, size);
        second.size = size - index;
        items = Arrays.copyOf(items, index);
        clocks = Arrays.copyOf(clocks, index);
        size = index;
        return second;
    }
}
