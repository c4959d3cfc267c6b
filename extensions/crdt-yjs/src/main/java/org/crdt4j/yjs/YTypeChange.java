// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.crdt.RichTextChange;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one shared type. Inserted content is given as {@linkplain YType#value plain values}, so a new shared type has no separate
 * change. A type that is nested too deeply for {@code value()} is given as null.
 *
 * @param path its path after the change: the name of the root, then keys and indexes
 * @param text the changes of a text
 * @param splices the changes of an array, or of the children of an element, to be applied one after the other from left to right
 * @param entries the keys of a map, or the attributes of an element, with a new value
 * @param removed the keys or attributes that were removed
 */
public record YTypeChange(
        List<Object> path,
        RichTextChange text,
        List<Splice> splices,
        Map<String, @Nullable Object> entries,
        Set<String> removed) {

    /** Creates a change with copies of the collections. */
    public YTypeChange {
        path = List.copyOf(path);
        Objects.requireNonNull(text, "text");
        splices = List.copyOf(splices);
        entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        /* Set.copyOf takes quadratic time for the dense hash codes of short keys. The list refuses null. */
        removed = Collections.unmodifiableSet(new LinkedHashSet<>(List.copyOf(removed)));
    }

    /**
     * Replaces some elements with others.
     *
     * @param index the index after the previous splices
     * @param removed the number of removed elements
     * @param inserted the new elements
     */
    public record Splice(int index, int removed, List<@Nullable Object> inserted) {

        /** Creates a splice with a copy of the list. */
        public Splice {
            Objects.checkIndex(index, Integer.MAX_VALUE);
            Objects.checkIndex(removed, Integer.MAX_VALUE);
            inserted = Collections.unmodifiableList(new ArrayList<>(inserted));
        }
    }

    boolean isEmpty() {
        return text.text().splices().isEmpty()
                && text.marked().isEmpty()
                && splices.isEmpty()
                && entries.isEmpty()
                && removed.isEmpty();
    }
}
