// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A part of a text whose characters have the same marks.
 *
 * @param text the characters
 * @param marks the values of the marks by name
 */
public record Passage(String text, Map<String, Object> marks) {

    /** Copies the map. */
    public Passage {
        Objects.requireNonNull(text, "text");
        marks = Map.copyOf(marks);
    }

    /** Returns the text, followed by its marks if it has any. */
    @Override
    public String toString() {
        return text + (marks.isEmpty() ? "" : new TreeMap<>(marks));
    }
}
