// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.document.TableIds;

/** Gives the handles of records for Kotlin's data classes, which do not extend {@link Record}. */
@InternalApi
public final class AnyRecords {

    private AnyRecords() {}

    /** Like {@link ReplicaObjects#record}, for a record or a data class. */
    public static <R> ReplicatedRecord<R> record(ReplicaObjects objects, String name, Class<R> type) {
        return new ReplicatedRecord<>(objects.document(name), type);
    }

    /** Like {@link ReplicaObjects#table}, for a record or a data class. */
    public static <I, R> ReplicatedTable<I, R> table(ReplicaObjects objects, String name, Class<I> ids, Class<R> type) {
        return new ReplicatedTable<>(objects, name, TableIds.of(ids), type);
    }
}
