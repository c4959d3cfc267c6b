// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.crdt4j.causality.DotFun;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of one class of summaries: a list of values that every codec knows, which begins with the number of
 * the layout. docs/internals/wire-format.md lists the numbers.
 *
 * @param variant the number of a second form, for the summaries that the first cannot hold
 */
record Layout<S extends Summary<S>>(int number, int variant, Function<List<?>, S> reader) {

    Layout(int number, Function<List<?>, S> reader) {
        this(number, number, reader);
    }

    List<?> of(@Nullable Object... fields) {
        return list(number, fields);
    }

    List<?> variantOf(@Nullable Object... fields) {
        return list(variant, fields);
    }

    private static List<?> list(int first, @Nullable Object[] fields) {
        @Nullable Object[] stored = new Object[fields.length + 1];
        stored[0] = first;
        System.arraycopy(fields, 0, stored, 1, fields.length);
        List<?> list = Arrays.asList(stored);
        return list.contains(null) ? Collections.unmodifiableList(list) : List.of(stored); // that has one object less
    }

    boolean matches(List<?> stored) {
        return stored.get(0) instanceof Integer first && (first == number || first == variant);
    }

    /** Joins the concurrent values of a key that have this layout. Returns null if there is none. */
    @Nullable
    S read(DotFun<List<?>> values) {
        S joined = null;
        for (int index = 0; index < values.size(); index++) {
            List<?> stored = values.value(index);
            if (matches(stored)) {
                S summary = reader.apply(stored);
                joined = joined == null ? summary : joined.join(summary);
            }
        }
        return joined;
    }
}
