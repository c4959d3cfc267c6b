// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The items of one client: the placed ones by clock, without gaps, and those that cannot be placed yet. */
final class ClientItems extends PlacedItems {

    private static final int FEW = 16;

    final long id;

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

    /** Returns the clock at the start of the transaction. */
    int start() {
        return before < 0 ? end() : before;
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
        return size() == 0 && !isWaiting() && waiters.isEmpty();
    }
}
