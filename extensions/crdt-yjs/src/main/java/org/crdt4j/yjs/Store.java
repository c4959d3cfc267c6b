// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** All items of a document, by client and by shared type. */
final class Store {

    private static final long MAX_CLIENTS = 1L << 53;

    /**
     * The root that marks a document whose deleted content is kept. It has a deleted entry, so that no peer shows it and none can remove it.
     * The mark is content and no setting, since one process without the setting would drop the content from the next stored state.
     */
    static final String KEEPING = "crdt4j:keep-deleted";

    final YDocument document;
    final Map<Long, ClientItems> clients = new HashMap<>();
    final Map<String, Branch> roots = new TreeMap<>();

    /** Whether the content of deleted items is dropped at the end of a transaction, unless the document is {@linkplain #KEEPING marked}. */
    boolean isCollecting = true;

    /** Smaller in tests, so that short texts have several blocks. */
    int itemsInABlock = 64;

    final Transaction transaction = new Transaction(this);
    final Placing placing = new Placing(this);
    final ReportSize reportSize = new ReportSize();
    private final RandomGenerator random;
    private @Nullable ClientItems self;

    Store(YDocument document, RandomGenerator random) {
        this.document = document;
        this.random = random;
    }

    /** Returns the client for local edits; its ID is chosen at the first edit. */
    ClientItems self() {
        ClientItems present = self;
        if (present == null) {
            long id = random.nextLong(MAX_CLIENTS);
            while (clients.containsKey(id)) {
                id = random.nextLong(MAX_CLIENTS);
            }
            present = writeAs(id);
        }
        return present;
    }

    ClientItems writeAs(long id) {
        ClientItems client = clients.computeIfAbsent(id, ClientItems::new);
        self = client;
        return client;
    }

    /** Goes on with an ID that only this writer uses, unless a forger has left items that wait under it. */
    void continueAs(long id) {
        ClientItems known = clients.get(id);
        if (known == null || !known.isWaiting()) {
            writeAs(id);
        } else if (self == known) {
            self = null;
        }
    }

    /** Chooses a new ID for the next local edit if another peer uses the current one. */
    void leaveIfForged() {
        if (self != null && self.before >= 0 && self.end() > self.before) {
            self = null;
        }
    }

    Branch root(String name) {
        return roots.computeIfAbsent(name, key -> new Branch(this, Branch.UNKNOWN, key));
    }

    boolean isKeeping() {
        Branch mark = roots.get(KEEPING);
        return mark != null && !mark.map.isEmpty();
    }

    /** Returns the roots of applications, by name. */
    Map<String, Branch> shownRoots() {
        Map<String, Branch> shown = new TreeMap<>(roots);
        shown.remove(KEEPING);
        return shown;
    }

    void adopt(UpdateContent content) {
        clients.putAll(content.newClients());
        roots.putAll(content.newRoots());
    }

    /** Returns the item that ends with this element; splits it if necessary. */
    Item endingAt(ClientItems client, int clock) {
        int at = client.indexOf(clock);
        Item item = client.get(at);
        if (item.kind != Item.GONE && item.end() - 1 != clock) {
            cut(client, at, clock + 1 - item.clock);
        }
        return item;
    }

    /** Returns the item that begins with this element; splits it if necessary. */
    Item startingAt(ClientItems client, int clock) {
        int at = client.indexOf(clock);
        Item item = client.get(at);
        return item.kind == Item.GONE || item.clock == clock ? item : cut(client, at, clock - item.clock);
    }

    /** Splits the item at an index after the given number of elements, and returns the second part. */
    Item cut(ClientItems client, int at, int length) {
        Item item = client.get(at);
        Item tail = new Item(client, item.clock + length, item.kind, item.length - length, item.cutAfter(length));
        tail.deleted = item.deleted;
        tail.setOrigin(client, tail.clock - 1);
        tail.rightOrigin = item.rightOrigin;
        tail.rightClock = item.rightClock;
        tail.parent = item.parent;
        tail.key = item.key;
        tail.left = item;
        tail.right = item.right;
        item.right = tail;
        item.length = length;
        if (tail.right != null) {
            tail.right.left = tail;
        } else if (tail.key != null) {
            tail.parent().setLatest(tail.key, tail);
        }
        client.insert(at + 1, tail);
        if (item.block != null) {
            item.block.blocks.cut(item, tail);
        }
        transaction.toMerge.add(tail);
        return tail;
    }

    /** Deletes elements that are present. */
    void delete(ClientItems client, int clock, int end) {
        int i = client.indexOf(clock);
        Item first = client.get(i);
        if (!first.deleted && first.clock < clock) {
            cut(client, i++, clock - first.clock);
        }
        for (; i < client.size() && client.get(i).clock < end; i++) {
            Item item = client.get(i);
            if (!item.deleted) {
                if (end < item.end()) {
                    cut(client, i, end - item.clock);
                }
                transaction.delete(item);
            }
        }
    }
}
