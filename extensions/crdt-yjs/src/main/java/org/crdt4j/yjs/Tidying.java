// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Drops the content of deleted items, and merges items that could have been written as one. */
final class Tidying {

    private final Store store;

    Tidying(Store store) {
        this.store = store;
    }

    void run(Transaction transaction) {
        if (store.isCollecting && !transaction.deleted.isEmpty() && !store.isKeeping()) {
            transaction.deleted.forEach(Tidying::collect);
        }
        transaction.deleted.forEach(Tidying::mergeDeleted);
        for (ClientItems client : transaction.changed) {
            int first = client.size() == 0 ? 1 : Math.max(client.indexOf(client.before), 1);
            int i = client.size() - 1;
            while (i >= first) {
                i -= 1 + mergeLeft(client, i);
            }
        }
        mergeCut(transaction.toMerge);
    }

    /** Merges the parts of items that were split. */
    static void mergeCut(List<Item> parts) {
        for (int i = parts.size() - 1; i >= 0; i--) {
            Item item = parts.get(i);
            ClientItems client = item.client;
            int at = client.indexOf(item.clock);
            if (at + 1 < client.size() && mergeLeft(client, at + 1) > 1) {
                continue;
            }
            if (at > 0) {
                mergeLeft(client, at);
            }
        }
    }

    private static int mergeLeft(ClientItems client, int at) {
        int i = at;
        while (i > 0 && client.get(i - 1).merge(client.get(i))) {
            Item left = client.get(i - 1);
            Item right = client.get(i--);
            if (right.key != null && right.parent != null && right.parent.map.get(right.key) == right) {
                right.parent.setLatest(right.key, left);
            }
        }
        if (at > i) {
            client.remove(i + 1, at - i);
        }
        return at - i;
    }

    private static void mergeDeleted(ClientItems client, Ranges ranges) {
        for (int r = ranges.size() - 1; r >= 0; r--) {
            if (ranges.clock(r) >= client.start()) {
                continue; // all new items are merged afterwards
            }
            int i = Math.min(client.size() - 1, 1 + client.indexOf(ranges.end(r) - 1));
            while (i > 0 && client.get(i).clock >= ranges.clock(r)) {
                i -= 1 + mergeLeft(client, i);
            }
        }
    }

    /* Deleted items lose their content; items in a deleted type also lose their place. */
    private static void collect(ClientItems client, Ranges ranges) {
        for (int r = 0; r < ranges.size(); r++) {
            int i = client.indexOf(ranges.clock(r));
            while (i < client.size() && client.get(i).clock < ranges.end(r)) {
                Item item = client.get(i++);
                if (item.deleted && item.kind > Item.DELETED) {
                    if (item.kind == Item.TYPE) {
                        collectInside(item.branch());
                    }
                    item.kind = Item.DELETED;
                    item.content = null;
                }
            }
        }
    }

    private static void collectInside(Branch top) {
        Deque<Branch> branches = new ArrayDeque<>();
        branches.add(top);
        while (!branches.isEmpty()) {
            Branch branch = branches.pop();
            for (Item item = branch.start; item != null; ) {
                item = collect(item, branches, item.right);
            }
            for (Item last : branch.map.values()) {
                for (Item item = last; item != null; ) {
                    item = collect(item, branches, item.left);
                }
            }
            branch.start = null;
            branch.blocks = null;
            branch.map = Map.of();
        }
    }

    private static @Nullable Item collect(Item item, Deque<Branch> inside, @Nullable Item next) {
        if (item.kind == Item.TYPE) {
            inside.push(item.branch());
        }
        item.collect();
        return next;
    }
}
