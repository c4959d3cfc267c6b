// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The changes since the start of a transaction. Each document has one instance, which is reused. */
final class Transaction {

    private final Store store;

    /** Clients with new items. */
    final List<ClientItems> changed = new ArrayList<>();

    /** The deleted elements. */
    final Map<ClientItems, Ranges> deleted = new LinkedHashMap<>();

    /** Items that may now be merged into their left neighbours. */
    final List<Item> toMerge = new ArrayList<>();

    /** Whether there are listeners. */
    boolean isObserved;

    /** Whether it applies a remote update. */
    boolean isRemote;

    Transaction(Store store) {
        this.store = store;
    }

    boolean isEmpty() {
        return changed.isEmpty() && deleted.isEmpty();
    }

    /** Records that a client is about to get an item. */
    void touch(ClientItems client) {
        if (client.before < 0) {
            client.before = client.end();
            changed.add(client);
        }
    }

    void noteDeleted(Item item) {
        deleted.computeIfAbsent(item.client, key -> new Ranges()).add(item.clock, item.end());
    }

    /** Deletes an item with its content. */
    void delete(Item top) {
        if (top.deleted) {
            return;
        }
        deleteAlone(top);
        if (top.kind == Item.TYPE) {
            Deque<Item> inside = new ArrayDeque<>();
            addChildren(top.branch(), inside);
            while (!inside.isEmpty()) {
                deleteInside(inside.remove(), inside);
            }
        }
    }

    private void deleteInside(Item item, Deque<Item> inside) {
        if (!item.deleted) {
            deleteAlone(item);
            if (item.kind == Item.TYPE) {
                addChildren(item.branch(), inside);
            }
        } else if (item.clock < item.client.start()) {
            toMerge.add(item);
        }
    }

    private static void addChildren(Branch branch, Deque<Item> inside) {
        for (Item child = branch.start; child != null; child = child.right) {
            inside.add(child);
        }
        inside.addAll(branch.map.values());
    }

    private void deleteAlone(Item item) {
        if (item.key == null) {
            item.parent().length -= item.visible();
        }
        if (item.block != null) {
            item.block.blocks.deleted(item);
        }
        item.deleted = true;
        noteDeleted(item);
    }

    /** Returns the clock of the first new element of each client. */
    Map<Long, Integer> clocks() {
        Map<Long, Integer> clocks = new HashMap<>();
        changed.forEach(client -> clocks.put(client.id, client.before));
        return clocks;
    }

    /** Returns whether this transaction deleted an older item; the ranges must be {@linkplain #unite united}. */
    boolean hasTaken(Item item) {
        Ranges ranges = item.deleted && item.clock < item.client.start() ? deleted.get(item.client) : null;
        return ranges != null && ranges.covers(item.clock);
    }

    /** Returns the new elements. */
    Map<ClientItems, Ranges> written() {
        Map<ClientItems, Ranges> written = new LinkedHashMap<>();
        for (ClientItems client : changed) {
            if (client.end() > client.before) {
                Ranges ranges = new Ranges();
                ranges.add(client.before, client.end());
                written.put(client, ranges);
            }
        }
        return written;
    }

    /** Unites the ranges of the deleted elements. */
    void unite() {
        deleted.values().forEach(Ranges::unite);
    }

    /** Drops and merges items exactly as Yjs does, since that shows in the bytes for other peers. */
    void tidy() {
        new Tidying(store).run(this);
    }

    void end() {
        for (ClientItems client : changed) {
            client.before = -1;
        }
        changed.clear();
        deleted.clear();
        toMerge.clear();
        isRemote = false;
    }
}
