// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Deleted elements with their content and their place.
 *
 * @param part the elements
 * @param kind the kind of item
 * @param content the content; a shared type without its elements
 * @param inside the elements of a shared type
 * @param above the shared type that contained them, null for a root
 * @param left the element before them that still exists or is restored too; null at the beginning
 * @param key their key, null in a sequence
 */
record Removed(
        RestoredElements.Part part,
        int kind,
        @Nullable Object content,
        List<Removed> inside,
        RestoredElements.@Nullable Part above,
        RestoredElements.@Nullable Part left,
        @Nullable String key) {

    /* a peer can nest types to any depth */
    private static final int DEPTH = 500;

    /**
     * Returns the older elements that a transaction has deleted, while their content is still available; those of one type from left to
     * right.
     */
    static List<Removed> of(Transaction transaction) {
        Map<Branch, List<Item>> byParent = new LinkedHashMap<>();
        for (Map.Entry<ClientItems, Ranges> entry : transaction.deleted.entrySet()) {
            ClientItems client = entry.getKey();
            Ranges ranges = entry.getValue();
            for (int r = 0; r < ranges.size(); r++) {
                int i = client.indexOf(ranges.clock(r));
                while (i < client.size() && client.get(i).clock < ranges.end(r)) {
                    Item item = client.get(i++);
                    if (transaction.hasTaken(item) && !item.parent().isDeleted()) {
                        byParent.computeIfAbsent(item.parent(), key -> new ArrayList<>())
                                .add(item);
                    }
                }
            }
        }
        List<Removed> all = new ArrayList<>();
        byParent.forEach((parent, items) -> {
            if (items.size() == 1) {
                all.add(of(items.get(0), transaction, 0));
            } else {
                all.addAll(inside(parent, transaction, 0));
            }
        });
        return all;
    }

    private static Removed of(Item item, Transaction transaction, int depth) {
        int end = Math.min(item.end(), item.client.start());
        Item above = item.parent().item;
        return new Removed(
                new RestoredElements.Part(item.client, item.clock, end),
                item.kind,
                item.part(0, end - item.clock),
                item.kind == Item.TYPE && depth < DEPTH ? inside(item.branch(), transaction, depth + 1) : List.of(),
                above == null ? null : new RestoredElements.Part(above.client, above.clock, above.end()),
                leftOf(item, transaction),
                item.key);
    }

    private static List<Removed> inside(Branch branch, Transaction transaction, int depth) {
        List<Removed> inside = new ArrayList<>();
        for (Item item = branch.start; item != null; item = item.right) {
            if (transaction.hasTaken(item)) {
                inside.add(of(item, transaction, depth));
            }
        }
        for (Item latest : branch.map.values()) {
            Item item = latest;
            while (item != null && !transaction.hasTaken(item)) {
                item = item.left;
            }
            if (item != null) {
                inside.add(of(item, transaction, depth));
            }
        }
        return inside;
    }

    /* Includes elements that were deleted in the same transaction, since they are restored together. */
    private static RestoredElements.@Nullable Part leftOf(Item item, Transaction transaction) {
        Item left = item.left;
        while (left != null && left.deleted && !transaction.hasTaken(left)) {
            left = left.left;
        }
        return left == null || item.key != null
                ? null
                : new RestoredElements.Part(left.client, left.end() - 1, left.end());
    }
}
