// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.yjs.ProseMirrorJson;
import org.crdt4j.yjs.YDocument;

/**
 * A document as a JSON object with a field for each shared type: a page of ProseMirror, a string for a text, an object for a map, or an array.
 * Yjs does not store the kinds of these types, so they follow from the content, and a type without content is left out.
 */
final class DocumentJson {

    private static final ObjectMapper JSON = new ObjectMapper();

    private DocumentJson() {}

    /** Returns the fields of a copy whose shared types nobody has asked for yet. */
    static Map<String, Object> fieldsOf(YDocument copy) {
        Map<String, Object> fields = new LinkedHashMap<>();
        copy.value().forEach((name, value) -> {
            if (value instanceof String text) { // the value of a page is a string too
                Map<String, Object> page = ProseMirrorJson.readMap(copy.xml(name));
                fields.put(name, hasElements(page) ? page : text);
            } else if (!value.equals(List.of()) && !value.equals(Map.of())) {
                fields.put(name, value);
            }
        });
        return fields;
    }

    private static boolean hasElements(Map<String, Object> page) {
        return page.get("content") instanceof List<?> nodes
                && nodes.stream().anyMatch(node -> node instanceof Map<?, ?> map && !"text".equals(map.get("type")));
    }

    static byte[] bytesOf(Map<String, Object> object) {
        try {
            return JSON.writeValueAsBytes(object);
        } catch (JsonProcessingException tooDeep) {
            throw new IllegalStateException(
                    "the document cannot be written as JSON: " + tooDeep.getOriginalMessage(), tooDeep);
        }
    }

    /**
     * Writes fields into an empty document.
     *
     * @throws IllegalArgumentException if the JSON has another form
     */
    static void write(byte[] json, YDocument draft) {
        Object parsed;
        try {
            parsed = JSON.readValue(json, Object.class);
        } catch (IOException invalid) {
            throw new IllegalArgumentException("the content is no JSON", invalid);
        }
        if (!(parsed instanceof Map<?, ?> fields)) {
            throw new IllegalArgumentException("the content must be a JSON object with a field for each shared type");
        }
        fields.forEach((name, value) -> writeField(draft, (String) name, value));
    }

    @SuppressWarnings("unchecked") // the keys of JSON are strings
    private static void writeField(YDocument draft, String name, Object value) {
        if (value instanceof String text) {
            draft.text(name).insert(0, text);
        } else if (value instanceof List<?> elements) {
            draft.array(name).insertAll(0, elements);
        } else if (value instanceof Map<?, ?> page && "doc".equals(page.get("type"))) {
            ProseMirrorJson.write(draft.xml(name), (Map<String, ?>) page);
        } else if (value instanceof Map<?, ?> entries) {
            entries.forEach((key, entry) -> draft.map(name).put((String) key, entry));
        } else {
            throw new IllegalArgumentException(
                    "the field '" + name + "' must be a page of ProseMirror, a string, an object or an array");
        }
    }
}
