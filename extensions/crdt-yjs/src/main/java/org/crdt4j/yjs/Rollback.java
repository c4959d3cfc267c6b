// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Map;

/** Rolls back all changes of this client in a transaction, before content is dropped or items are merged. */
final class Rollback {

    private final Transaction transaction;

    private Rollback(Transaction transaction) {
        this.transaction = transaction;
    }

    static void of(Transaction transaction) {
        new Rollback(transaction).run();
    }

    private void run() {
        for (Map.Entry<ClientItems, Ranges> entry : transaction.deleted.entrySet()) {
            Ranges ranges = entry.getValue().unite();
            for (int r = 0; r < ranges.size(); r++) {
                restore(entry.getKey(), ranges.clock(r), ranges.end(r));
            }
        }
        for (ClientItems client : transaction.changed) {
            while (client.size() > 0 && client.get(client.size() - 1).clock >= client.before) {
                remove(client.get(client.size() - 1));
                client.remove(client.size() - 1, 1);
            }
            if (client.end() > client.before) {
                shorten(client.get(client.size() - 1), client.before);
            }
        }
        transaction.toMerge.removeIf(part -> part.clock >= part.client.end());
        Tidying.mergeCut(transaction.toMerge);
    }

    private void restore(ClientItems client, int clock, int end) {
        for (int i = client.indexOf(clock); i < client.size() && client.get(i).clock < end; i++) {
            Item item = client.get(i);
            count(item, -1);
            item.deleted = false;
            count(item, 1);
            if (item.key == null) {
                item.parent().length += item.visible();
            }
        }
    }

    private void remove(Item item) {
        Branch parent = item.parent();
        if (item.block != null) {
            item.block.blocks.removed(item);
        }
        if (item.left != null) {
            item.left.right = item.right;
        } else if (item.key == null) {
            parent.start = item.right;
        }
        if (item.right != null) {
            item.right.left = item.left;
        } else if (item.key != null) {
            restoreLatest(parent, item.key, item);
        }
        if (item.key == null) {
            parent.length -= item.visible();
        }
        item.deleted = true; // refuses edits of a shared type in it that is still referenced
    }

    private static void restoreLatest(Branch parent, String key, Item item) {
        if (item.left != null) {
            parent.setLatest(key, item.left);
        } else {
            parent.map.remove(key);
        }
    }

    private void shorten(Item item, int end) {
        Branch parent = item.parent();
        count(item, -1);
        parent.length -= item.visible();
        item.cutAfter(end - item.clock);
        item.length = end - item.clock;
        parent.length += item.visible();
        count(item, 1);
    }

    private static void count(Item item, int sign) {
        if (item.block != null) {
            item.block.count(item, sign);
        }
    }
}
