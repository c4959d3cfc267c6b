// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.Json;
import org.jspecify.annotations.Nullable;

/**
 * A position in a shared type that stays next to the same element, whatever is inserted and deleted elsewhere: a cursor, the end of a
 * selection, the anchor of a comment. It corresponds to {@code RelativePosition} in Yjs; editors include it as JSON in the awareness state
 * of their users. Immutable.
 *
 * @param json the result of {@code Y.relativePositionToJSON} as text
 */
public record YPosition(String json) {

    private static final String ITEM = "item";
    private static final String TYPE = "type";
    private static final String ROOT = "tname";
    private static final String SIDE = "assoc";

    /* an element, by client and clock */
    private record Element(long client, int clock) {

        static Element of(ClientItems client, int clock) {
            return new Element(client.id, clock);
        }

        Map<String, Object> toJson() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("client", (double) client);
            json.put("clock", clock);
            return json;
        }
    }

    /**
     * Creates a position from its JSON.
     *
     * @throws CorruptDataException if it is not a position
     */
    public YPosition {
        Map<?, ?> parts = parts(json);
        if (element(parts, ITEM) == null && element(parts, TYPE) == null && !(parts.get(ROOT) instanceof String)) {
            throw ByteInput.corrupt("a position without a place");
        }
    }

    /**
     * Returns the position before an element. Text that is inserted there later is before it too.
     *
     * @param type a text, an array or a page
     * @param index the index of the element, or the length for the end
     */
    public static YPosition before(YType type, int index) {
        return of(type, index, 0);
    }

    /**
     * Returns the position after an element. Text that is inserted there later is after it too.
     *
     * @param type a text, an array or a page
     * @param index the index after the element, or 0 for the beginning
     */
    public static YPosition after(YType type, int index) {
        return of(type, index, -1);
    }

    private static YPosition of(YType type, int index, int side) {
        Branch branch = type.branch;
        YType.checkRange(index, 0, branch.length);
        Map<String, Object> json = new LinkedHashMap<>();
        if (branch.item == null) {
            json.put(ROOT, branch.name());
        } else {
            json.put(TYPE, Element.of(branch.item.client, branch.item.clock).toJson());
        }
        int element = side < 0 ? index : index + 1;
        if (element > 0 && element <= branch.length) {
            Blocks.Place place = branch.blocks().before(element);
            Item item = place.item();
            json.put(
                    ITEM,
                    Element.of(item.client, item.clock + place.offset() - 1).toJson());
        }
        json.put(SIDE, side);
        return new YPosition(Json.write(json));
    }

    private static Map<?, ?> parts(String json) {
        if (Json.read(json) instanceof Map<?, ?> parts) {
            return parts;
        }
        throw ByteInput.corrupt("a position that is no JSON object");
    }

    private static @Nullable Element element(Map<?, ?> parts, String name) {
        if (parts.get(name) == null) {
            return null;
        }
        if (parts.get(name) instanceof Map<?, ?> element
                && element.get("client") instanceof Number client
                && element.get("clock") instanceof Integer clock
                && clock >= 0) {
            return new Element(client.longValue(), clock);
        }
        throw ByteInput.corrupt("a position with a wrong " + name);
    }

    /**
     * Returns the current index of the position.
     *
     * @param type the shared type to search
     * @return the index; empty if it is in another type, or belongs to an update that has not arrived
     */
    public OptionalInt indexIn(YType type) {
        Branch branch = type.branch;
        Map<?, ?> parts = parts(json);
        boolean isAfter = parts.get(SIDE) instanceof Number side && side.doubleValue() < 0;
        Element element = element(parts, ITEM);
        if (element == null) {
            return isOf(branch, parts) ? OptionalInt.of(isAfter ? 0 : branch.length) : OptionalInt.empty();
        }
        Item item = find(branch.store, element);
        if (item == null || item.parent != branch || item.key != null) {
            return OptionalInt.empty();
        }
        int inItem = item.visible() == 0 ? 0 : element.clock - item.clock + (isAfter ? 1 : 0);
        return OptionalInt.of(branch.blocks().indexOf(item) + inItem);
    }

    private static boolean isOf(Branch branch, Map<?, ?> parts) {
        Element type = element(parts, TYPE);
        Item item = branch.item;
        return (type == null || item == null)
                ? item == null && Objects.equals(branch.name, parts.get(ROOT))
                : item.client.id == type.client && item.clock == type.clock;
    }

    private static @Nullable Item find(Store store, Element element) {
        ClientItems client = store.clients.get(element.client);
        return client == null || element.clock >= client.end() ? null : client.at(element.clock);
    }
}
