// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Objects;
import org.crdt4j.error.LimitExceededException;
import org.jspecify.annotations.Nullable;

/** Places items where every Yjs peer places them: between the neighbours that their authors saw. */
final class Placing {

    private final Store store;
    private long steps;

    /** Lowered only in a copy that is discarded, see {@link Effort}. */
    long mostSteps = Long.MAX_VALUE;

    Placing(Store store) {
        this.store = store;
    }

    /** Places an item whose dependencies are present; its first elements may already be known. */
    void integrate(Item item) {
        ClientItems client = item.client;
        int known = client.end() - item.clock;
        if (known == 0 && extendsLast(item)) {
            return;
        }
        store.transaction.touch(client);
        if (known > 0) {
            skip(item, known);
        }
        if (item.kind == Item.GONE) {
            client.add(item);
            return;
        }
        if (findNeighbours(item)) {
            place(item);
        } else {
            item.collect();
            client.add(item);
        }
    }

    private static void skip(Item item, int known) {
        item.clock += known;
        item.length -= known;
        if (item.kind != Item.GONE) {
            item.content = item.cutAfter(known);
            item.isParentById = false;
            item.setOrigin(item.client, item.clock - 1);
        }
    }

    /* Returns false if its place is lost, because a neighbour was garbage-collected. */
    private boolean findNeighbours(Item item) {
        if (item.isParentById) {
            Item above = Objects.requireNonNull(item.origin).at(item.originClock);
            item.isParentById = false;
            item.origin = null;
            item.originClock = 0;
            item.parent = above.kind == Item.TYPE ? above.branch() : null;
        }
        if (item.origin != null) {
            item.left = store.endingAt(item.origin, item.originClock);
        }
        if (item.rightOrigin != null) {
            item.right = store.startingAt(item.rightOrigin, item.rightClock);
        }
        if (isGone(item.left) || isGone(item.right)) {
            return false;
        }
        Item beside = item.left != null ? item.left : item.right;
        if (beside != null) {
            item.parent = beside.parent;
            item.key = beside.key;
        }
        return item.parent != null;
    }

    private static boolean isGone(@Nullable Item item) {
        return item != null && item.kind == Item.GONE;
    }

    /** Appends typed text to the previous item, as the merge at the end of the transaction would. This is the usual case. */
    boolean extendsLast(Item item) {
        ClientItems client = item.client;
        if (item.kind != Item.TEXT
                || item.origin != client
                || client.size() == 0
                || item.originClock != item.clock - 1) {
            return false;
        }
        Item last = client.get(client.size() - 1);
        if (last.kind != Item.TEXT
                || last.deleted
                || last.key != null
                || last.end() != item.clock
                || !last.hasSameRightOrigin(item)
                || !isBefore(last.right, item)) {
            return false;
        }
        store.transaction.touch(client);
        last.append(item.text());
        last.length += item.length;
        last.parent().length += item.length;
        if (last.block != null) {
            last.block.add(item.length, 0);
        }
        return true;
    }

    private static boolean isBefore(@Nullable Item right, Item item) {
        return right == null
                ? item.rightOrigin == null
                : right.client == item.rightOrigin && right.clock == item.rightClock;
    }

    /** Places an item with known neighbours; conflicts with concurrent insertions are resolved as at every peer. */
    void place(Item item) {
        Transaction transaction = store.transaction;
        transaction.touch(item.client);
        Item left = item.left;
        Item right = item.right;
        if (left == null ? right == null || right.left != null : left.right != right) {
            left = amongOthers(item, left, right);
        }
        link(item, left);
        item.client.add(item);
        Branch parent = item.parent();
        if (item.kind == Item.DELETED) {
            item.deleted = true;
            transaction.noteDeleted(item);
        } else if (item.kind == Item.TYPE) {
            item.branch().item = item;
        } else if (item.kind == Item.FORMAT) {
            parent.hasMarks = true;
        }
        if (item.key == null) {
            parent.length += item.visible();
            if (parent.blocks != null) {
                parent.blocks.added(item);
            }
        }
        if (parent.isDeleted() || (item.key != null && item.right != null)) {
            transaction.delete(item);
        }
    }

    private void link(Item item, @Nullable Item left) {
        Branch parent = item.parent();
        item.left = left;
        if (left != null) {
            item.right = left.right;
            left.right = item;
        } else {
            item.right = parent.first(item.key);
            if (item.key == null) {
                parent.start = item;
            }
        }
        if (item.right != null) {
            item.right.left = item;
        } else if (item.key != null) {
            parent.setLatest(item.key, item);
            if (left != null) {
                store.transaction.delete(left);
            }
        }
    }

    /* The rule of Yjs: items with the same left neighbour are ordered by client ID; items inserted next to one of them stay with it. */
    private @Nullable Item amongOthers(Item item, @Nullable Item first, @Nullable Item right) {
        Item left = first;
        Item other = left != null ? left.right : item.parent().first(item.key);
        if (steps > mostSteps) {
            throw new LimitExceededException("too many concurrent insertions at the same position");
        }
        long begin = ++steps;
        long open = begin; // items passed from here on may still end up to the right of this one
        for (; other != null && other != right; other = other.right) {
            other.passed = steps++;
            if (other.hasSameOrigin(item)) {
                if (other.client.id < item.client.id) {
                    left = other;
                    open = steps;
                } else if (other.hasSameRightOrigin(item)) {
                    break;
                }
            } else {
                long at = other.origin == null ? 0 : other.origin.at(other.originClock).passed;
                if (at < begin) {
                    break;
                }
                if (at < open) {
                    left = other;
                    open = steps;
                }
            }
        }
        return left;
    }
}
