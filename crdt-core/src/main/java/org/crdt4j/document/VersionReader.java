// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.Optional;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.ValueCopier;
import org.crdt4j.map.NestingInternals;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@linkplain DocumentInternals#frozen frozen} versions of one record for a listener or an index, so that each read builds only what differs
 * from the one before. It shares nothing with the reads of the replica, which a listener that lags behind would otherwise outdate.
 */
@InternalApi
public final class VersionReader<R> {

    /* A record with fewer dots is quickly built again, so the records of a large table take no heap here. */
    private static final int DOTS_OF_A_LARGE_RECORD = 64;

    private final Class<R> type;

    /* the version that was read last, with what that read has built */
    private @Nullable Document last;

    private boolean isLarge;
    private boolean isMutable;

    /** Creates an instance for a record or a Kotlin data class. */
    public VersionReader(Class<R> type) {
        this.type = type;
    }

    /** Returns the record in a version, which is null if the document is absent. */
    public synchronized Optional<R> find(@Nullable Supplier<Document> version) {
        if (version == null) {
            return Optional.empty();
        }
        Document document = version.get();
        if (last != null) {
            NestingInternals.shareKeptReads(document, last);
        }
        last = null;
        Optional<R> record = document.findAny(type);
        /* A listener can change a twin in place, and the next report must not show that. */
        last = document.bound(Policy.ofAny(type)).hasTwins() ? null : document;
        isMutable = last == null || document.hasReadMutable(Policy.ofAny(type));
        return record;
    }

    /** Returns whether all readers may get the record that was read last. */
    public synchronized boolean hasReadImmutable() {
        return !isMutable;
    }

    /** Returns a record that was read from a document, with a new copy of each mutable part. */
    public static <R> R copyOf(R record, Class<R> type, Document document) {
        return type.cast(ValueCopier.copyOf(record, document.declaredChanges().registrations()));
    }

    /** Returns whether this holds a large record, which would make the next read much cheaper. */
    public synchronized boolean isWorthKeeping() {
        if (last != null && !isLarge) {
            int[] dots = {0};
            last.frozenStore().forEachDot((_, _) -> dots[0]++);
            isLarge = dots[0] >= DOTS_OF_A_LARGE_RECORD;
        }
        return last != null && isLarge;
    }
}
