// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.crdt4j.yjs.wire.ByteInput.corrupt;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.UpdateWriter;
import org.crdt4j.yjs.wire.ValueSizes;
import org.jspecify.annotations.Nullable;

/** Passes over what {@link ContentReader} decodes, and adds up an {@link UpdateSize}. Its own memory does not grow with the update. */
final class SizeReader {

    /* The objects, with their entries in the lists and maps of a document. */
    private static final int ITEM = 100;
    private static final int CLIENT = 300;
    private static final int BRANCH = 240;
    private static final int KEY = 48;
    private static final int RECORD = 24;
    private static final int RANGE = 16;
    private static final int SPLIT = ITEM + 68;

    /* Clients and roots are named again and again. So many are remembered, and each further one counts whenever it is named. */
    private static final int REMEMBERED = 10_000;
    private static final int LONGEST_REMEMBERED_NAME = 100;

    /* null if nothing is known about the document */
    private final @Nullable Store store;

    private final Set<Object> named = new HashSet<>();
    private long decoded;
    private long inserted;
    private long split;

    /* The position of the next item, and the size and the splits of the one that is being read. */
    private long client;
    private long clock;
    private long itemBytes;
    private long itemSplits;

    SizeReader(@Nullable Store store) {
        this.store = store;
    }

    UpdateSize read(byte[] update) {
        ByteInput in = new ByteInput(update);
        readItems(in);
        for (int sections = in.size(); sections > 0; sections--) {
            readDeletes(in);
        }
        return new UpdateSize(update.length, decoded, inserted, split);
    }

    /** Passes over the first part of an update. Its deletions follow. */
    void readItems(ByteInput in) {
        readItems(in, (id, end) -> {});
    }

    /** Does the same, and reports each client with the clock after its last item. */
    void readItems(ByteInput in, ObjLongConsumer<Long> ends) {
        for (int sections = in.size(); sections > 0; sections--) {
            int count = in.count();
            client = in.number();
            clock = in.count();
            decoded += CLIENT;
            inserted += known(client) == null ? CLIENT : 0;
            boolean _ = isFirstMention(client);
            for (; count > 0; count--) {
                readItem(in);
            }
            ends.accept(client, clock);
        }
    }

    /** Returns the size of what the encoded document leaves out: clients that are only waited for, and waiting updates that repeat others. */
    long readUnencoded(Map<ClientItems, Ranges> waitingDeletes) {
        for (ClientItems author : Objects.requireNonNull(store).clients.values()) {
            int end = author.end();
            decoded += end == 0 ? CLIENT : 0;
            for (Item item : author.stillWaiting()) {
                if (Objects.requireNonNull(item).clock < end) {
                    UpdateWriter out = UpdateWriter.of(Encoded.VERSION);
                    ContentWriter.write(item, 0, out);
                    client = author.id;
                    clock = item.clock;
                    readItem(new ByteInput(out.toBytes()));
                }
                end = Math.max(end, item.end());
            }
        }
        waitingDeletes.values().forEach(ranges -> decoded += (long) RANGE * ranges.size());
        return decoded;
    }

    private @Nullable ClientItems known(long id) {
        return store == null ? null : store.clients.get(id);
    }

    private boolean isFirstMention(Object name) {
        return named.size() < REMEMBERED ? named.add(name) : !named.contains(name);
    }

    private void readItem(ByteInput in) {
        int info = in.octet();
        int kind = info & 0x1f;
        itemBytes = kind == Item.SKIP ? 0 : ITEM;
        itemSplits = 0;
        if (kind == Item.GONE || kind == Item.SKIP) {
            clock += in.count();
        } else {
            readPlace(in, info);
            clock += readContent(in, kind);
        }
        decoded += itemBytes;
        ClientItems author = known(client);
        if (author == null || clock > author.end()) {
            inserted += itemBytes;
            split += itemSplits;
        }
    }

    private void readPlace(ByteInput in, int info) {
        if ((info & 0x80) != 0) {
            long left = readClient(in);
            long after = in.count() + 1L;
            itemSplits += left == client && after == clock ? 0 : splitAt(left, after, false);
        }
        if ((info & 0x40) != 0) {
            long right = readClient(in);
            itemSplits += splitAt(right, in.count(), false);
        }
        if ((info & 0xc0) == 0) {
            if (in.number() == 1) {
                readRoot(in.part());
            } else {
                long unusedParent = readClient(in);
                int unusedClock = in.count();
            }
            itemBytes += (info & 0x20) != 0 ? KEY + ValueSizes.ofString(in) : 0;
        }
    }

    private long readClient(ByteInput in) {
        long id = in.number();
        itemBytes += id != client && known(id) == null && isFirstMention(id) ? CLIENT : 0;
        return id;
    }

    private void readRoot(ByteInput name) {
        int length = name.remaining();
        if (length > LONGEST_REMEMBERED_NAME || isFirstMention(new String(name.rest(), ISO_8859_1))) {
            itemBytes += BRANCH + ValueSizes.ofText(length);
        }
    }

    /* Returns the size of the item that is created if one has to begin at a clock. */
    private long splitAt(long id, long at, boolean isDeletion) {
        ClientItems author = known(id);
        if (at == 0 || (author != null && at == author.end())) {
            return 0;
        } else if (author == null || at > author.end()) {
            return SPLIT;
        }
        Item item = author.at((int) at);
        return item.clock == at || (isDeletion && item.deleted) ? 0 : SPLIT;
    }

    /* Returns the number of elements. */
    private int readContent(ByteInput in, int kind) {
        switch (kind) {
            case Item.DELETED -> {
                return in.count();
            }
            case Item.TEXT -> {
                return readText(in.part());
            }
            case Item.JSON, Item.VALUES -> {
                return readValues(in, kind);
            }
            case Item.BINARY -> itemBytes += ValueSizes.ofString(in);
            case Item.EMBED -> itemBytes += ValueSizes.ofJson(in);
            case Item.FORMAT -> itemBytes += RECORD + ValueSizes.ofString(in) + ValueSizes.ofJson(in);
            case Item.DOCUMENT -> itemBytes += RECORD + ValueSizes.ofString(in) + ValueSizes.ofValue(in);
            case Item.TYPE -> {
                int type = in.count();
                itemBytes += BRANCH + (type == Branch.ELEMENT || type == Branch.HOOK ? ValueSizes.ofString(in) : 0);
            }
            default -> throw corrupt("unknown kind of content " + kind);
        }
        return 1;
    }

    private int readText(ByteInput text) {
        itemBytes += ValueSizes.ofText(text.remaining());
        int length = 0;
        while (text.hasMore()) {
            int octet = text.octet();
            length += octet >= 0xf0 ? 2 : (octet & 0xc0) == 0x80 ? 0 : 1; // as UTF-16 counts
        }
        return length;
    }

    private int readValues(ByteInput in, int kind) {
        int length = in.size();
        itemBytes += ValueSizes.LIST;
        for (int left = length; left > 0; left--) {
            itemBytes += kind == Item.VALUES ? ValueSizes.ofValue(in) : ValueSizes.ofJson(in);
        }
        return length;
    }

    private void readDeletes(ByteInput in) {
        long id = in.number();
        ClientItems author = known(id);
        decoded += CLIENT;
        split += author == null ? CLIENT : 0;
        for (int left = in.size(); left > 0; left--) {
            long from = in.count();
            long to = from + in.count();
            decoded += RANGE;
            split += splitAt(id, from, true) + splitAt(id, to, true);
        }
    }
}
