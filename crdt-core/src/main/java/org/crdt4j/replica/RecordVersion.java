// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.function.Supplier;
import org.crdt4j.document.Document;
import org.crdt4j.document.VersionReader;
import org.jspecify.annotations.Nullable;

/** A frozen document of a table. It shares its record for as long as anybody else holds that. Thread-safe. */
final class RecordVersion {

    final Supplier<Document> document;

    private volatile @Nullable WeakReference<Object> shared;

    RecordVersion(Supplier<Document> document) {
        this.document = document;
    }

    /** Returns what {@link ReplicatedRecord#find} would have returned, or throws what that would have thrown. */
    <R> Optional<R> find(Class<R> type) {
        WeakReference<Object> reference = shared;
        Object known = reference == null ? null : reference.get();
        if (known != null && known.getClass() == type) {
            return Optional.of(type.cast(known));
        }
        VersionReader<R> reader = new VersionReader<>(type);
        Optional<R> record = reader.find(document);
        if (record.isPresent() && reader.hasReadImmutable()) {
            shared = new WeakReference<>(record.get());
        }
        return record;
    }
}
