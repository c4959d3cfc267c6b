// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.function.Supplier;
import org.crdt4j.document.Document;
import org.crdt4j.document.VersionReader;
import org.jspecify.annotations.Nullable;

/** A frozen document of a table. All readers get the same record for as long as any of them holds it, unless it is mutable. Thread-safe. */
public final class RecordVersion implements Supplier<Document> {

    private final Supplier<Document> frozen;
    private volatile @Nullable WeakReference<Object> shared;

    RecordVersion(Supplier<Document> frozen) {
        this.frozen = frozen;
    }

    /** Returns a new document with the content of this version. */
    @Override
    public Document get() {
        return frozen.get();
    }

    /** Whether the document has not changed between this version and another frozen state of it. */
    boolean isSameAs(Supplier<Document> other) {
        return frozen.equals(other);
    }

    /** Returns what {@code find()} of the record's handle would have returned, or throws if that would have thrown. */
    public <R> Optional<R> find(Class<R> type) {
        R known = shared(type);
        return known != null ? Optional.of(known) : read(new VersionReader<>(type));
    }

    <R> @Nullable R shared(Class<R> type) {
        WeakReference<Object> reference = shared;
        Object known = reference == null ? null : reference.get();
        return known != null && known.getClass() == type ? type.cast(known) : null;
    }

    <R> Optional<R> read(VersionReader<R> reader) {
        Optional<R> record = reader.find(frozen);
        if (record.isPresent() && reader.hasReadImmutable()) {
            shared = new WeakReference<>(record.get());
        }
        return record;
    }

    /** Returns a record of this version in a form that no reader can change. All reads of a document show the same arrays and beans. */
    @SuppressWarnings("ReferenceEquality") // only an immutable record is shared
    <R> R unchangeable(R record, Class<R> type) {
        return shared(type) == record ? record : VersionReader.copyOf(record, type, get());
    }
}
