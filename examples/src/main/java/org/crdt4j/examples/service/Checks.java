// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Refuses what the replica or the outbox could not store, with an {@link IllegalArgumentException}. */
final class Checks {

    /* Three such texts still fit into an index entry of PostgreSQL. */
    private static final int MAX_LENGTH = 200;
    private static final int MAX_LINES = 1_000;

    private Checks() {}

    static <T> T present(@Nullable T value, String name) {
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value;
    }

    static String text(@Nullable String value, String name) {
        String text = present(value, name);
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(name + " must have 1 to " + MAX_LENGTH + " characters");
        }
        if (text.codePoints().anyMatch(point -> point == 0 || Character.getType(point) == Character.SURROGATE)) {
            throw new IllegalArgumentException(name + " has a null character or half of a surrogate pair");
        }
        return text;
    }

    static Map<String, Integer> lines(@Nullable Map<String, Integer> value) {
        Map<String, Integer> lines = present(value, "lines");
        if (lines.isEmpty() || lines.size() > MAX_LINES) {
            throw new IllegalArgumentException("lines must have 1 to " + MAX_LINES + " articles");
        }
        lines.forEach((article, units) -> {
            text(article, "article");
            if (present(units, "units") < 1) {
                throw new IllegalArgumentException("units must be positive: " + units);
            }
        });
        return Map.copyOf(lines);
    }
}
