// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names and values in the URL-encoded form of queries and HTML forms. */
final class Form {

    private final List<Map.Entry<String, String>> fields = new ArrayList<>();

    static Form parse(@Nullable String query) {
        Form form = new Form();
        for (String field : query == null || query.isEmpty() ? new String[0] : query.split("&", -1)) {
            String[] parts = field.split("=", 2);
            form.add(decoded(parts[0]), parts.length == 2 ? decoded(parts[1]) : "");
        }
        return form;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    Form add(String name, String value) {
        fields.add(Map.entry(name, value));
        return this;
    }

    String text(String name) {
        return fields.stream()
                .filter(field -> field.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
    }

    /** Returns a field as a number from 0 to a limit. */
    int number(String name, int most) {
        String text = text(name);
        int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
        if (number < 0 || number > most) {
            throw new IllegalArgumentException(name + " is not a number from 0 to " + most);
        }
        return number;
    }

    @Override
    public String toString() {
        List<String> encoded = new ArrayList<>();
        fields.forEach(field ->
                encoded.add(field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8)));
        return String.join("&", encoded);
    }
}
