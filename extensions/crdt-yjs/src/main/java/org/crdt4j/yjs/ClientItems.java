// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The items of one client: the placed ones by clock, without gaps, and those that cannot be placed yet. */
final class ClientItems {

    private static final int FEW = 16;

    final long id;
    private @Nullable Item[] items = new Item[4];

    /* the clocks of the items, so that a search reads no item */
    private int[] clocks = new int[4];
    private int size;

    /* the result of the latest search; the next one is usually near it */
    private int found;

    /** The clock at the start of the transaction, -1 if the transaction has not changed the client. */
    int before = -1;

    /** Items that arrived too early, by clock; the first {@link #done} of them are placed. */
    List<@Nullable Item> waiting = new ArrayList<>();

    int done;

    /** The client and clock of the element that the next waiting item depends on. */
    @Nullable
    ClientItems awaited;

    int awaitedClock;

    /** Clients that wait for an element of this one. */
    List<ClientItems> waiters = new ArrayList<>(0);

    ClientItems(long id) {
        this.id = id;
    }

    int size() {
        return size;
    }

    Item get(int index) {
        return Objects.requireNonNull(items[index]);
    }

    /** Returns the clock of the next element. */
    int end() {
        return size == 0 ? 0 : get(size - 1).end();
    }

    /** Returns the clock at the start of the transaction. */
    int start() {
        return before < 0 ? end() : before;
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

    Item at(int clock) {
        return get(indexOf(clock));
    }

    void add(Item item) {
        insert(size, item);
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

    boolean isWaiting() {
        return done < waiting.size();
    }

    Item nextWaiting() {
        return Objects.requireNonNull(waiting.get(done));
    }

    /** Marks the next waiting item as done: placed, or already known. */
    void passWaiting() {
        waiting.set(done++, null);
        if (done > FEW && done > waiting.size() / 2) {
            waiting = new ArrayList<>(stillWaiting());
            done = 0;
        }
    }

    List<@Nullable Item> stillWaiting() {
        return waiting.subList(done, waiting.size());
    }

    /** Inserts new items in the order of clocks, which is almost always at the end. */
    void await(List<Item> came) {
        if (!isWaiting()) {
            waiting = new ArrayList<>(came);
            done = 0;
            return;
        }
        if (came.isEmpty()) {
            return;
        }
        List<@Nullable Item> later = waiting.subList(firstWaitingAfter(came.get(0).clock), waiting.size());
        List<@Nullable Item> merged = new ArrayList<>(later);
        later.clear();
        merged.addAll(came);
        merged.sort(Comparator.comparingInt(item -> Objects.requireNonNull(item).clock));
        int end = isWaiting()
                ? Objects.requireNonNull(waiting.get(waiting.size() - 1)).end()
                : 0;
        for (Item item : merged) {
            if (Objects.requireNonNull(item).end() > end) { // otherwise it is repeated
                waiting.add(item);
                end = item.end();
            }
        }
    }

    private int firstWaitingAfter(int clock) {
        int low = done;
        int high = waiting.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Objects.requireNonNull(waiting.get(middle)).clock <= clock) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns whether nothing refers to this client. */
    boolean isUnused() {
        return size == 0 && !isWaiting() && waiters.isEmpty();
    }
}
