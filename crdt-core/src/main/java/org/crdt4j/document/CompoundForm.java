// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads and writes a value that can be stored in fields of several kinds, because a document may be older than its declaration. */
sealed interface CompoundForm permits ListForm, FormerRegister {

    /**
     * Reads the value.
     *
     * @param fields returns the live fields of a kind
     * @param document one of the documents that have these fields; null if there is none
     */
    Read read(Function<Kind, List<Object>> fields, @Nullable Document document, String name, int depth);

    /** Adds the edits that change the value to a different one, see {@link FieldForm#compare(List, Object, Object, WritePlan)}. */
    void compare(List<Place> places, @Nullable Object before, @Nullable Object after, WritePlan plan);
}
