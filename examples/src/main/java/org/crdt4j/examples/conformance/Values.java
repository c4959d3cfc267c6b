// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts values of any JSON kind to plain Java objects, and compares them with the expected ones. */
public final class Values {

    /** Represents the JSON null, and the value of an empty register. */
    public static final Object NULL = new Object() {
        @Override
        public String toString() {
            return "null";
        }
    };

    /** A number with more trailing zeros stays a {@link BigDecimal}, which does not store them. */
    private static final int MAX_ZEROS = 1000;

    private Values() {}

    /**
     * Converts a value to the form that cases use: every whole number is a {@link BigInteger}, an empty {@link Optional} or null is {@link
     * #NULL}, and keys of maps are texts; nested values likewise. A {@link Set} stays a set.
     *
     * @param value the value of a live object
     */
    public static Object plain(@Nullable Object value) {
        if (value == null) {
            return NULL;
        }
        if (value instanceof Optional<?> optional) {
            return plain(optional.orElse(null));
        }
        if (value instanceof Number number) {
            return plainNumber(number);
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> entries = new LinkedHashMap<>();
            map.forEach((key, entry) -> entries.put(key instanceof String text ? text : show(key), plain(entry)));
            return entries;
        }
        if (value instanceof Set<?> set) {
            return set.stream().map(Values::plain).collect(Collectors.toCollection(LinkedHashSet::new));
        }
        if (value instanceof Collection<?> list) {
            return list.stream().map(Values::plain).toList();
        }
        return value;
    }

    private static Object plainNumber(Number number) {
        if (number instanceof BigInteger whole) {
            return whole;
        }
        BigDecimal exact = new BigDecimal(number.toString()).stripTrailingZeros();
        boolean isWhole = exact.scale() <= 0 && exact.scale() > -MAX_ZEROS;
        return isWhole ? exact.toBigIntegerExact() : exact;
    }

    /**
     * Returns whether a value matches the expected one. A set matches a list with the same elements in any order and number; maps are
     * compared entry by entry; other values must be equal.
     *
     * @param expected the value in the case
     * @param actual the value of a live object, in its {@linkplain #plain plain form}
     * @return whether they match
     */
    public static boolean matches(Object expected, Object actual) {
        if (actual instanceof Set<?> set) {
            return expected instanceof List<?> list && new HashSet<>(list).equals(set);
        }
        if (actual instanceof Map<?, ?> map && expected instanceof Map<?, ?> wanted) {
            return map.keySet().equals(wanted.keySet())
                    && map.entrySet().stream().allMatch(entry -> matches(valueOf(wanted, entry), entry.getValue()));
        }
        return expected.equals(actual);
    }

    private static Object valueOf(Map<?, ?> map, Map.Entry<?, ?> entry) {
        Object value = map.get(entry.getKey());
        return value == null ? NULL : value;
    }

    /**
     * Removes entries of maps with an empty collection or no value, at every depth.
     *
     * @param value a value; one that is not a map is returned unchanged
     * @return the value without such entries
     */
    public static Object withoutEmptyEntries(Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            return value;
        }
        Map<Object, Object> kept = new LinkedHashMap<>();
        map.forEach((key, entry) -> {
            Object inside = withoutEmptyEntries(entry);
            if (!isEmpty(inside)) {
                kept.put(key, inside);
            }
        });
        return kept;
    }

    private static boolean isEmpty(Object value) {
        return value == NULL
                || (value instanceof Map<?, ?> map && map.isEmpty())
                || (value instanceof Collection<?> collection && collection.isEmpty());
    }

    /**
     * Formats a value as JSON text. The elements of sets are sorted alphabetically.
     *
     * @param value a plain value
     */
    public static String show(Object value) {
        if (value instanceof String text) {
            return quoted(text);
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> quoted(String.valueOf(entry.getKey())) + ": " + show(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof Collection<?> collection) {
            List<String> elements = new ArrayList<>();
            collection.forEach(element -> elements.add(show(element)));
            if (value instanceof Set<?>) {
                elements.sort(null);
            }
            return elements.stream().collect(Collectors.joining(", ", "[", "]"));
        }
        return value.toString();
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(unit -> {
            if (unit == '"' || unit == '\\') {
                quoted.append('\\').append((char) unit);
            } else if (Character.isISOControl(unit)) {
                quoted.append(String.format("\\u%04x", unit));
            } else {
                quoted.append((char) unit);
            }
        });
        return quoted.append('"').toString();
    }
}
