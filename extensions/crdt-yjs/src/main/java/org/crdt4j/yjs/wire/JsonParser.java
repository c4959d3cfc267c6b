// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import static org.crdt4j.yjs.wire.ByteInput.corrupt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses a JSON text. */
final class JsonParser {

    private static final String SPACE = " \t\r\n";
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final String OF_NUMBERS = "+-.0123456789eE";

    private final String json;
    private final int levels;
    private int at;

    JsonParser(String json, int levels) {
        this.levels = levels;
        this.json = json;
    }

    @Nullable
    Object parse() {
        Object value = value(0);
        if (next() != 0) {
            throw corrupt("unexpected text after a JSON value");
        }
        return value;
    }

    /* Returns the next character that is not whitespace, without consuming it; 0 at the end. */
    private char next() {
        while (at < json.length() && SPACE.indexOf(json.charAt(at)) >= 0) {
            at++;
        }
        return at < json.length() ? json.charAt(at) : 0;
    }

    private @Nullable Object value(int depth) {
        if (depth > levels) {
            throw corrupt("JSON with more than " + levels + " levels");
        }
        return switch (next()) {
            case '"' -> string();
            case '[' -> list(depth);
            case '{' -> map(depth);
            default -> word();
        };
    }

    private List<@Nullable Object> list(int depth) {
        List<@Nullable Object> list = new ArrayList<>();
        at++;
        if (next() == ']') {
            at++;
            return List.of();
        }
        do {
            list.add(value(depth + 1));
        } while (isFollowed(']'));
        return Collections.unmodifiableList(list);
    }

    private Map<String, @Nullable Object> map(int depth) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        at++;
        if (next() == '}') {
            at++;
            return Map.of();
        }
        do {
            if (next() != '"') {
                throw corrupt("JSON without a name at " + at);
            }
            String key = string();
            if (next() != ':') {
                throw corrupt("JSON without a colon at " + at);
            }
            at++;
            map.put(key, value(depth + 1));
        } while (isFollowed('}'));
        return Collections.unmodifiableMap(map);
    }

    private boolean isFollowed(char close) {
        char c = next();
        at++;
        if (c != ',' && c != close) {
            throw corrupt("JSON without a comma at " + (at - 1));
        }
        return c == ',';
    }

    private @Nullable Object word() {
        for (String word : new String[] {"null", "true", "false"}) {
            if (json.startsWith(word, at)) {
                at += word.length();
                return word.equals("null") ? null : Boolean.valueOf(word);
            }
        }
        int start = at;
        while (at < json.length() && OF_NUMBERS.indexOf(json.charAt(at)) >= 0) {
            at++;
        }
        try {
            return Values.plain(Double.parseDouble(json.substring(start, at)));
        } catch (NumberFormatException none) {
            throw corrupt("JSON without a value at " + start);
        }
    }

    private String string() {
        StringBuilder out = new StringBuilder();
        for (at++; at < json.length(); at++) {
            char c = json.charAt(at);
            if (c == '"') {
                at++;
                return out.toString();
            }
            out.append(c == '\\' ? escaped() : c);
        }
        throw corrupt("JSON with an unterminated string");
    }

    private char escaped() {
        char c = ++at < json.length() ? json.charAt(at) : 0;
        int escape = ESCAPES.indexOf(c);
        if (escape >= 0) {
            return ESCAPED.charAt(escape);
        }
        if (c == 'u' && at + 4 < json.length()) {
            int code = 0;
            for (int i = 0; i < 4; i++) {
                int digit = Character.digit(json.charAt(++at), 16);
                if (digit < 0) {
                    throw corrupt("JSON with an invalid escape at " + at);
                }
                code = code << 4 | digit;
            }
            return (char) code;
        }
        throw corrupt("JSON with an invalid escape at " + at);
    }
}
