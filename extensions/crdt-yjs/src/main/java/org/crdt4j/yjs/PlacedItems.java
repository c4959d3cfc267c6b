// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** The items of one client in the order of their clocks. They are kept in chunks, so that splitting an item moves only those of one chunk. */
sealed class PlacedItems permits ClientItems {

    static final int MAX_CHUNK = 1_024;

    /* This is empty until the first chunk is split. Afterwards it has all chunks, and a chunk is empty only if it is the only one. */
    private List<ItemChunk> chunks = List.of();

    /* the chunk of the latest search; the next one is usually in it too */
    private ItemChunk near = new ItemChunk();

    private ItemChunk last = near;

    final int size() {
        return last.start + last.size();
    }

    final Item get(int index) {
        ItemChunk chunk = chunkAt(index);
        return chunk.get(index - chunk.start);
    }

    /** Returns the clock of the next element. */
    final int end() {
        return last.size() == 0 ? 0 : last.get(last.size() - 1).end();
    }

    /** Returns the index of the item with an element, which must be present. */
    final int indexOf(int clock) {
        ItemChunk chunk = near;
        if (chunks.isEmpty() || clock >= last.firstClock()) {
            chunk = last;
        } else if (clock < chunk.firstClock() || clock > chunk.lastClock()) {
            chunk = search(ItemChunk::firstClock, clock);
        }
        return chunk.start + chunk.indexOf(clock);
    }

    final Item at(int clock) {
        return get(indexOf(clock));
    }

    final void add(Item item) {
        insert(size(), item);
    }

    final void insert(int index, Item item) {
        ItemChunk chunk = chunkAt(index);
        chunk.insert(index - chunk.start, item);
        int position = shiftAfter(chunk, 1);
        if (chunk.size() > MAX_CHUNK) {
            if (chunks.isEmpty()) {
                chunks = new ArrayList<>(List.of(chunk));
            }
            chunks.add(position + 1, chunk.split(MAX_CHUNK / 2));
            last = chunks.get(chunks.size() - 1);
        }
    }

    final void remove(int from, int count) {
        int rest = count;
        while (rest > 0) {
            ItemChunk chunk = chunkAt(from);
            int removed = Math.min(rest, chunk.start + chunk.size() - from);
            chunk.remove(from - chunk.start, removed);
            int position = shiftAfter(chunk, -removed);
            if (chunk.size() == 0 && chunks.size() > 1) {
                chunks.remove(position);
                last = chunks.get(chunks.size() - 1);
                near = last;
            }
            rest -= removed;
        }
    }

    private ItemChunk chunkAt(int index) {
        if (index >= last.start) {
            return last;
        }
        ItemChunk chunk = near;
        return index >= chunk.start && index < chunk.start + chunk.size() ? chunk : search(each -> each.start, index);
    }

    /* Returns the last chunk whose key is at most a number. */
    private ItemChunk search(ToIntFunction<ItemChunk> key, int number) {
        int low = 0;
        for (int left = chunks.size(); left > 1; left -= left >>> 1) {
            int middle = low + (left >>> 1);
            low = key.applyAsInt(chunks.get(middle)) <= number ? middle : low;
        }
        ItemChunk found = chunks.get(low);
        near = found;
        return found;
    }

    /* Changes the start of all chunks after one, and returns the position of that one. */
    private int shiftAfter(ItemChunk chunk, int items) {
        int position = Math.max(0, chunks.size() - 1);
        while (position > 0 && chunks.get(position) != chunk) {
            chunks.get(position--).start += items;
        }
        return position;
    }
}
