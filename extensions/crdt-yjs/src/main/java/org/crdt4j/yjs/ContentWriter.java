// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.List;
import java.util.Objects;
import org.crdt4j.yjs.wire.Json;
import org.crdt4j.yjs.wire.UpdateWriter;
import org.crdt4j.yjs.wire.Values;

/** Encodes items. */
final class ContentWriter {

    private ContentWriter() {}

    /** Encodes an item without its first elements. */
    static void write(Item item, int from, UpdateWriter out) {
        if (item.kind == Item.GONE) {
            out.info(Item.GONE);
            out.length(item.length - from);
            return;
        }
        writePlace(item, from, out);
        writeContent(item, from, out);
    }

    private static void writePlace(Item item, int from, UpdateWriter out) {
        boolean hasLeft = from > 0 || (item.origin != null && !item.isParentById);
        boolean hasRight = item.rightOrigin != null;
        out.info(item.kind | (hasLeft ? 0x80 : 0) | (hasRight ? 0x40 : 0) | (item.key != null ? 0x20 : 0));
        if (from > 0) {
            out.left(item.client.id, item.clock + from - 1);
        } else if (hasLeft) {
            out.left(Objects.requireNonNull(item.origin).id, item.originClock);
        }
        if (item.rightOrigin != null) {
            out.right(item.rightOrigin.id, item.rightClock);
        }
        if (!hasLeft && !hasRight) {
            writeParent(item, out);
            if (item.key != null) {
                out.string(item.key);
            }
        }
    }

    private static void writeParent(Item item, UpdateWriter out) {
        Item above = item.isParentById ? null : item.parent().item;
        boolean isInRoot = !item.isParentById && above == null;
        out.isInRoot(isInRoot);
        if (isInRoot) {
            out.string(item.parent().name());
        } else if (above == null) {
            out.left(Objects.requireNonNull(item.origin).id, item.originClock);
        } else {
            out.left(above.client.id, above.clock);
        }
    }

    private static void writeContent(Item item, int from, UpdateWriter out) {
        switch (item.kind) {
            case Item.DELETED -> out.length(item.length - from);
            case Item.TEXT -> out.string(from == 0 ? item.text() : item.text().subSequence(from, item.length));
            case Item.BINARY -> out.rest.octets((byte[]) Objects.requireNonNull(item.content));
            case Item.EMBED -> out.json(item.content);
            case Item.FORMAT -> {
                out.key(item.mark().name());
                out.json(item.mark().value());
            }
            case Item.TYPE -> {
                Branch branch = item.branch();
                out.type(branch.kind);
                if (branch.hasName()) {
                    out.key(branch.name());
                }
            }
            case Item.DOCUMENT -> {
                Item.Guest guest = (Item.Guest) Objects.requireNonNull(item.content);
                out.string(guest.guid());
                out.rest.value(guest.options());
            }
            default -> writeValues(item, from, out);
        }
    }

    private static void writeValues(Item item, int from, UpdateWriter out) {
        out.length(item.length - from);
        List<?> values = item.values();
        for (Object value : values.subList(from, values.size())) {
            if (item.kind == Item.VALUES) {
                out.rest.value(value);
            } else {
                out.string(value == Values.UNDEFINED ? "undefined" : Json.write(value));
            }
        }
    }
}
