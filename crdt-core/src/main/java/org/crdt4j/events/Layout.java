// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of one class of summaries: a list of values that every codec knows, which begins with the number of
 * the layout. docs/internals/design/events.md lists the numbers.
 */
record Layout<S extends Summary<S>>(int number, Function<List<?>, S> reader) {

    List<?> of(@Nullable Object... fields) {
        List<@Nullable Object> stored = new ArrayList<>(fields.length + 1);
        stored.add(number);
        stored.addAll(Arrays.asList(fields));
        return Collections.unmodifiableList(stored);
    }

    boolean matches(List<?> stored) {
        return stored.get(0) instanceof Integer first && first == number;
    }

    /** Joins the concurrent values of a key that have this layout. Returns null if there is none. */
    @Nullable
    S read(Collection<List<?>> values) {
        S joined = null;
        for (List<?> stored : values) {
            if (matches(stored)) {
                S summary = reader.apply(stored);
                joined = joined == null ? summary : joined.join(summary);
            }
        }
        return joined;
    }
}
