// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.crdt4j.yjs.wire.ByteInput.corrupt;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.wire.Json;
import org.crdt4j.yjs.wire.UpdateReader;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/** Decodes an update for a document, without changing the document. */
final class ContentReader {

    private static final int LAST_CLOCK = Integer.MAX_VALUE - 8;

    /*
     * Version 2 uses run lengths, so a few bytes could stand for millions of items. Real items take several bytes each, except for
     * overwritten values of a map in a regular pattern. So the limit does not apply to the states of replicas, which must always open.
     */
    private static final int ITEMS = 1_000_000;
    private static final int ITEMS_A_BYTE = 4;

    private final Store store;
    private final UpdateReader in;
    private final UpdateContent content = new UpdateContent();
    private long itemsLeft;
    private boolean keepsContent = true;
    private @Nullable ClientItems lastAsked;

    private ContentReader(Store store, byte[] update, int version, boolean isLimited) {
        this.store = store;
        this.in = UpdateReader.of(update, version);
        this.itemsLeft = isLimited ? ITEMS + (long) ITEMS_A_BYTE * update.length : Long.MAX_VALUE;
    }

    /**
     * Decodes an update.
     *
     * @throws org.crdt4j.error.CrdtException if it is invalid, or exceeds a limit
     */
    static UpdateContent read(Store store, byte[] update, int version, boolean isLimited) {
        ContentReader reader = new ContentReader(store, update, version, isLimited);
        reader.readItems();
        reader.readDeletes();
        return reader.content;
    }

    /** Decodes an update as if each client in it had written one item up to its last clock, and all of that had been deleted. */
    static UpdateContent readClocks(Store store, byte[] update, int version) {
        ContentReader reader = new ContentReader(store, update, version, false);
        reader.keepsContent = false;
        reader.readItems();
        return reader.content;
    }

    private ClientItems client(long id) {
        ClientItems client = lastAsked;
        if (client == null || client.id != id) {
            client = store.clients.get(id);
            if (client == null) {
                client = content.newClients().computeIfAbsent(id, ClientItems::new);
            }
            lastAsked = client;
        }
        return client;
    }

    private Branch root(String name) {
        Branch root = store.roots.get(name);
        return root != null
                ? root
                : content.newRoots().computeIfAbsent(name, key -> new Branch(store, Branch.UNKNOWN, key));
    }

    private void readItems() {
        for (int sections = in.rest.size(); sections > 0; sections--) {
            int count = in.rest.count();
            ClientItems client = client(in.client());
            long clock = in.rest.count();
            List<Item> items = new ArrayList<>(Math.min(count, 16));
            for (int i = 0; i < count; i++) {
                if (--itemsLeft < 0) {
                    throw new LimitExceededException("an update has too many items for its length");
                }
                Item item = readItem(client, (int) clock);
                clock += item.length;
                if (clock > LAST_CLOCK || item.length == 0) {
                    throw corrupt("an item has no length, or its clock exceeds 31 bits");
                }
                if (item.kind != Item.SKIP && keepsContent) {
                    items.add(item);
                }
            }
            if (!keepsContent && count > 0) {
                items.add(gone(client, 0, Item.GONE, (int) clock));
            }
            if (content.items().put(client, items) != null) {
                throw corrupt("client " + client.id + " twice");
            }
        }
    }

    private Item readItem(ClientItems client, int clock) {
        int info = in.info();
        int kind = info & 0x1f;
        if (kind == Item.GONE || kind == Item.SKIP) {
            return gone(client, clock, kind, kind == Item.GONE ? in.length() : in.rest.count());
        }
        Item item = new Item(client, clock, kind, 1, null);
        readPlace(item, info);
        if ((item.origin == client && item.originClock >= clock)
                || (item.rightOrigin == client && item.rightClock >= clock)) {
            throw corrupt("an item refers to a later item of its author");
        }
        readContent(item);
        return item;
    }

    private static Item gone(ClientItems client, int clock, int kind, int length) {
        Item item = new Item(client, clock, kind, length, null);
        item.deleted = true;
        return item;
    }

    private void readPlace(Item item, int info) {
        if ((info & 0x80) != 0) {
            item.setOrigin(client(in.client()), in.leftClock());
        }
        if ((info & 0x40) != 0) {
            item.rightOrigin = client(in.client());
            item.rightClock = in.rightClock();
        }
        if ((info & 0xc0) == 0) {
            if (in.isInRoot()) {
                item.parent = root(in.string());
            } else {
                item.isParentById = true;
                item.setOrigin(client(in.client()), in.leftClock());
            }
            item.key = (info & 0x20) != 0 ? in.string() : null;
        }
    }

    private void readContent(Item item) {
        switch (item.kind) {
            case Item.DELETED -> item.length = in.length();
            case Item.TEXT -> {
                String text = in.string();
                item.content = text;
                item.length = text.length();
            }
            case Item.BINARY -> item.content = in.rest.octets();
            case Item.EMBED -> item.content = in.json();
            case Item.FORMAT -> item.content = new Item.Mark(in.key(), in.json());
            case Item.TYPE -> item.content = readType();
            case Item.DOCUMENT -> item.content = new Item.Guest(in.string(), Values.read(in.rest));
            case Item.JSON, Item.VALUES -> readValues(item);
            default -> throw corrupt("unknown kind of content " + item.kind);
        }
    }

    private Branch readType() {
        int kind = in.type();
        if (kind > Branch.XML_TEXT) {
            throw corrupt("unknown kind of shared type " + kind);
        }
        boolean hasName = kind == Branch.ELEMENT || kind == Branch.HOOK;
        return new Branch(store, kind, hasName ? in.key() : null);
    }

    private void readValues(Item item) {
        item.length = in.length();
        List<@Nullable Object> values = new ArrayList<>(Math.min(item.length, 16));
        for (int i = 0; i < item.length; i++) {
            values.add(item.kind == Item.VALUES ? Values.read(in.rest) : readJson(in.string()));
        }
        item.content = values;
    }

    private static @Nullable Object readJson(String json) {
        return json.equals("undefined") ? Values.UNDEFINED : Json.read(json);
    }

    private void readDeletes() {
        for (int sections = in.rest.size(); sections > 0; sections--) {
            in.beginDeletes();
            ClientItems client = client(in.rest.number());
            Ranges ranges = content.deleted().computeIfAbsent(client, key -> new Ranges());
            for (int left = in.rest.size(); left > 0; left--) {
                int clock = in.deleteClock();
                long end = (long) clock + in.deleteLength();
                if (end > LAST_CLOCK) {
                    throw corrupt("a clock exceeds 31 bits");
                }
                if (end > clock) {
                    ranges.add(clock, (int) end);
                }
            }
        }
    }
}
