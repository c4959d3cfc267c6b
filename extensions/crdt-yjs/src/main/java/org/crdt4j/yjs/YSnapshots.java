// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.List;
import java.util.Map;
import org.crdt4j.yjs.wire.ByteInput;

/**
 * Opens snapshots of Yjs. A snapshot has no content: it says which parts of a document existed at one moment, and which were deleted. So it
 * needs an update of the document from that moment or later, written with {@code gc: false}.
 *
 * <p>{@code document.restore(earlier)} makes an opened snapshot the present content. To stop keeping deleted content, restore the content
 * into a new document.
 */
public final class YSnapshots {

    private YSnapshots() {}

    /**
     * Returns a document as it was at a snapshot, like {@code Y.createDocFromSnapshot}.
     *
     * @param update the result of {@code Y.encodeStateAsUpdate}
     * @param snapshot the result of {@code Y.encodeSnapshot}
     * @return a new document
     * @throws org.crdt4j.error.CorruptDataException if one of them is invalid, or the update lacks content of the snapshot
     */
    public static YDocument restore(byte[] update, byte[] snapshot) {
        return restore(update, snapshot, 1);
    }

    /**
     * Does the same as {@link #restore}, for version 2 of the formats.
     *
     * @param update the result of {@code Y.encodeStateAsUpdateV2}
     * @param snapshot the result of {@code Y.encodeSnapshotV2}
     * @return a new document
     */
    public static YDocument restoreV2(byte[] update, byte[] snapshot) {
        return restore(update, snapshot, 2);
    }

    private static YDocument restore(byte[] update, byte[] snapshot, int version) {
        YDocument document = new YDocument();
        UpdateContent content = ContentReader.read(document.store, update, version, true);
        ByteInput in = new ByteInput(snapshot);
        content.deleted().clear();
        readDeletes(in, version, content);
        Map<Long, Integer> clocks = StateWriter.readVector(in);
        content.items().forEach((client, items) -> {
            cut(items, clocks.getOrDefault(client.id, 0));
            checkContent(
                    items, content.deleted().getOrDefault(client, new Ranges()).unite());
        });
        document.take(content, update.length);
        clocks.forEach((id, clock) -> {
            ClientItems client = document.store.clients.get(id);
            if (clock > (client == null ? 0 : client.end())) {
                throw ByteInput.corrupt("the update is older than the snapshot, or of another document");
            }
        });
        return document;
    }

    /* version 2 has the distance from the previous range, and the length less 1 */
    private static void readDeletes(ByteInput in, int version, UpdateContent content) {
        for (int clients = in.size(); clients > 0; clients--) {
            ClientItems client = content.newClients().computeIfAbsent(in.number(), ClientItems::new);
            Ranges ranges = content.deleted().computeIfAbsent(client, key -> new Ranges());
            long end = 0;
            for (int left = in.size(); left > 0; left--) {
                long clock = (version == 1 ? 0 : end) + in.count();
                end = clock + in.count() + (version == 1 ? 0 : 1);
                if (end > Integer.MAX_VALUE || end == clock) {
                    throw ByteInput.corrupt("a range of a snapshot is empty, or its clock exceeds 31 bits");
                }
                ranges.add((int) clock, (int) end);
            }
        }
    }

    private static void cut(List<Item> items, int end) {
        items.removeIf(item -> item.clock >= end);
        if (!items.isEmpty() && items.get(items.size() - 1).end() > end) {
            Item last = items.get(items.size() - 1);
            last.cutAfter(end - last.clock);
            last.length = end - last.clock;
        }
    }

    private static void checkContent(List<Item> items, Ranges deleted) {
        for (Item item : items) {
            if (item.kind <= Item.DELETED && !deleted.covers(item.clock, item.end())) {
                throw ByteInput.corrupt("the update lacks content of the snapshot: write it with gc: false");
            }
        }
    }
}
