// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads and writes a value that can be stored in fields of several kinds, because a document may be older than its declaration. */
sealed interface CompoundForm permits ListForm, FormerRegister {

    /**
     * Returns the value, which may be {@link Refused}; empty if there is no field.
     *
     * @param fields returns the live fields of a kind
     */
    Optional<Object> read(Function<Kind, List<Object>> fields, String name, int depth);

    /** Adds the edits that change the value to a different one, see {@link FieldForm#compare(List, Object, Object, List)}. */
    void compare(List<Place> places, @Nullable Object before, @Nullable Object after, List<Runnable> edits);
}
