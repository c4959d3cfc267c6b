// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.yjs.ProseMirrorJson;
import org.crdt4j.yjs.YDocument;

/**
 * A document as a JSON object with a field for each shared type: a page of ProseMirror, a string for a text, an object for a map, or an array.
 * Yjs does not store the kinds of these types, so they follow from the content, and a type without content is left out.
 */
final class DocumentJson {

    private static final ObjectMapper JSON =
            new ObjectMapper().registerModule(new SimpleModule().addSerializer(Double.class, new Numbers()));

    private static final Set<String> FIELDS_OF_AN_EMPTY_PAGE = Set.of("type", "attrs");

    /** Writes a whole number without an exponent, as JavaScript does. Other languages would not read a time in milliseconds as an integer. */
    private static final class Numbers extends JsonSerializer<Double> {

        private static final double LARGEST_EXACT = 0x1p53;

        @Override
        public void serialize(Double number, JsonGenerator out, SerializerProvider unused) throws IOException {
            if (number % 1 == 0 && Math.abs(number) <= LARGEST_EXACT) {
                out.writeNumber(number.longValue());
            } else {
                out.writeNumber(number.doubleValue());
            }
        }
    }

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
        if (isPage(fields)) { // the editor would start empty, and the copy of its first edit would replace the page
            throw new IllegalArgumentException(
                    "the content is a page of ProseMirror without a name: for Tiptap, answer {\"default\": PAGE}");
        }
        fields.forEach((name, value) -> writeField(draft, (String) name, value));
    }

    /* A map of the application may have the type "doc" too. */
    private static boolean isPage(Map<?, ?> object) {
        return "doc".equals(object.get("type"))
                && (object.get("content") instanceof List<?> || FIELDS_OF_AN_EMPTY_PAGE.containsAll(object.keySet()));
    }

    @SuppressWarnings("unchecked") // the keys of JSON are strings
    private static void writeField(YDocument draft, String name, Object value) {
        if (value instanceof String text) {
            draft.text(name).insert(0, text);
        } else if (value instanceof List<?> elements) {
            draft.array(name).insertAll(0, elements);
        } else if (value instanceof Map<?, ?> page && isPage(page)) {
            ProseMirrorJson.write(draft.xml(name), (Map<String, ?>) page);
        } else if (value instanceof Map<?, ?> entries) {
            entries.forEach((key, entry) -> draft.map(name).put((String) key, entry));
        } else {
            throw new IllegalArgumentException(
                    "the field '" + name + "' must be a page of ProseMirror, a string, an object or an array");
        }
    }
}
