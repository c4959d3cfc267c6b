// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.function.BooleanSupplier;
import org.crdt4j.document.Document;
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.document.Policy;
import org.crdt4j.map.NestingInternals;
import org.jspecify.annotations.Nullable;

/** The queries of a document whose results are {@linkplain PublishedRecords published}. A mapping is a class or a {@link Policy}. */
enum RecordQuery {
    READ,
    FIND,
    EXISTS;

    /** Runs the query. It may call constructors of the application, which may read other objects. */
    Object apply(Document document, Object mapping) {
        return switch (this) {
            case READ ->
                mapping instanceof Policy<?> policy
                        ? (Object) document.read(policy)
                        : DocumentInternals.readAny(document, (Class<?>) mapping);
            case FIND -> DocumentInternals.findAny(document, (Class<?>) mapping);
            case EXISTS -> DocumentInternals.exists(document);
        };
    }

    /** Like {@link #apply}, within a transaction, which may change the result in place and then fail. */
    Object applyInTransaction(Document document, Object mapping) {
        Object result = apply(document, mapping);
        NestingInternals.keptReads(document).dropOnRollback();
        return result;
    }

    /** Returns a test of whether the result that {@link #apply} has just returned is still free of changed twins; null if it has none. */
    @Nullable
    BooleanSupplier validityOf(Document document) {
        return this == EXISTS ? null : NestingInternals.keptReads(document).validity();
    }

    /** Returns whether all readers may get the result that {@link #apply} has just returned. */
    boolean isShareable(Document document, Object mapping) {
        return this == EXISTS
                ? !DocumentInternals.showsDeletion(document)
                : !DocumentInternals.hasReadMutable(
                        document, mapping instanceof Policy<?> policy ? policy : Policy.ofAny((Class<?>) mapping));
    }
}
