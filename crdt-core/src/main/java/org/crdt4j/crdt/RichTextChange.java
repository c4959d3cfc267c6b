// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The change of a text with marks.
 *
 * @param text the changes of the text, to be applied first; inserted text has no marks yet
 * @param marked the parts whose marks changed, from left to right
 */
public record RichTextChange(TextChange text, List<Marked> marked) {

    /** Copies the list. */
    public RichTextChange {
        Objects.requireNonNull(text, "text");
        marked = List.copyOf(marked);
    }

    /**
     * A part of the changed text whose marks differ from before.
     *
     * @param start the start, in UTF-16 units
     * @param end the end, exclusive
     * @param marks all current marks of the part: their values by name
     */
    public record Marked(int start, int end, Map<String, Object> marks) {

        /** Copies the map. */
        public Marked {
            Objects.checkFromToIndex(start, end, Integer.MAX_VALUE);
            marks = Map.copyOf(marks);
        }
    }
}
