// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.replica.store.Published;
import org.jspecify.annotations.Nullable;

/**
 * The latest results of queries of an unchanged document, as a short linked list.
 *
 * @param layouts the descriptions of classes that the replica had before the query; with a further one, a record may be read differently
 * @param validity tells whether the result is still free of changed twins; null if it has no twins
 */
record PublishedRecords(
        RecordQuery query,
        Object mapping,
        List<ClassLayout> layouts,
        Object result,
        @Nullable BooleanSupplier validity,
        @Nullable PublishedRecords earlier)
        implements Published {

    /* enough for all queries with two classes */
    private static final int MAX_RESULTS = 5;

    /** Returns the result of a query, null if it is not published. */
    @SuppressWarnings("ReferenceEquality") // each new description gives a new list
    static @Nullable Object find(
            @Nullable Published published, RecordQuery query, Object mapping, List<ClassLayout> layouts) {
        for (PublishedRecords each = first(published); each != null; each = each.earlier) {
            if (each.query == query && each.mapping == mapping && each.layouts == layouts) {
                return each.validity == null || each.validity.getAsBoolean() ? each.result : null;
            }
        }
        return null;
    }

    /** Returns the results that stay beside a new one. A full list is given up. */
    static @Nullable PublishedRecords retained(@Nullable Published published) {
        int results = 0;
        for (PublishedRecords each = first(published); each != null; each = each.earlier) {
            results++;
        }
        return results < MAX_RESULTS ? first(published) : null;
    }

    private static @Nullable PublishedRecords first(@Nullable Published published) {
        return published instanceof PublishedRecords records ? records : null;
    }
}
