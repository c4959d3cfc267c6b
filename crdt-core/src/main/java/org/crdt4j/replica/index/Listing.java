// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.crdt4j.document.Document;
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.document.TableIds;
import org.jspecify.annotations.Nullable;

/**
 * The built-in index of a table. It has the records under true, and what is left of deleted ones under false, and builds hardly any record.
 * The listings of all handles of a table are equal, so they share what a replica has built.
 */
public final class Listing<I, R> extends IndexDefinition<I, Boolean, R> {

    private static final List<Boolean> RECORD = List.of(true);
    private static final List<Boolean> REMAINDER = List.of(false);

    private final Predicate<Document> holdsRecord;

    /** Creates the listing of a table. Only the class shows whether the edits beside a deletion have left a whole record, so a test gets that. */
    public Listing(String table, TableIds<I> ids, Class<R> type, Predicate<Document> holdsRecord) {
        super(table, ids, type);
        this.holdsRecord = holdsRecord;
    }

    @Override
    Placement<Boolean, R> place(String name, RecordVersion version, @Nullable RecentReaders readers) {
        return new Placement<>(keysOf(version), null);
    }

    private List<Boolean> keysOf(RecordVersion version) {
        try {
            Document document = version.get();
            if (DocumentInternals.showsDeletion(document)) {
                return holdsRecord.test(document) ? RECORD : REMAINDER;
            }
            return DocumentInternals.exists(document) ? RECORD : List.of();
        } catch (RuntimeException _) {
            return RECORD; // an unreadable record is listed, so that its read says why
        }
    }

    @Override
    @Nullable
    Comparator<? super R> order() {
        return null;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Listing<?, ?> listing
                && table.equals(listing.table)
                && type == listing.type
                && ids.type() == listing.ids.type();
    }

    @Override
    public int hashCode() {
        return table.hashCode();
    }
}
