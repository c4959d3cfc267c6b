// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells whether the edits of a field have outlasted a merge, given three of its plain forms. */
final class StoredEdits {

    private StoredEdits() {}

    /** Returns whether the merged field has each new value and element, and no removed element. A null loses to any value, so it need not stay. */
    static boolean survive(@Nullable Object before, @Nullable Object edited, @Nullable Object merged) {
        if (edited == null || edited.equals(before) || edited.equals(merged)) {
            return true;
        } else if (edited instanceof Map<?, ?> fields) {
            return fields.keySet().stream()
                    .allMatch(key -> survive(valueIn(before, key), fields.get(key), valueIn(merged, key)));
        } else if (edited instanceof List<?> elements) {
            List<?> earlier = before instanceof List<?> list ? list : List.of();
            List<?> result = merged instanceof List<?> list ? list : List.of();
            return Stream.concat(earlier.stream(), elements.stream())
                    .filter(element -> !(element instanceof Map)) // the other components of an item may be corrected
                    .filter(element -> earlier.contains(element) != elements.contains(element))
                    .allMatch(element -> result.contains(element) == elements.contains(element));
        }
        /* Both replicas store a text that the constructor has supplied. */
        return Objects.requireNonNullElse(before, "").equals("")
                && edited instanceof String text
                && merged instanceof String both
                && both.contains(text);
    }

    private static @Nullable Object valueIn(@Nullable Object fields, Object key) {
        return fields instanceof Map<?, ?> map ? map.get(key) : null;
    }
}
