// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.Map;
import java.util.Optional;
import org.crdt4j.document.VersionReader;
import org.crdt4j.internal.BoundedMap;
import org.jspecify.annotations.Nullable;

/**
 * The readers of the large records of a table that have changed last. With them, the next change builds only the parts that differ.
 * Thread-safe. A reader is taken out while it is used, so no constructor of the application runs under the monitor.
 */
final class RecentReaders {

    private static final int MAX_READERS = 256;

    private record Use(String name, Class<?> type) {}

    private final Map<Use, VersionReader<?>> readers = new BoundedMap<>(MAX_READERS);

    /** Like {@link RecordVersion#find}. */
    <R> Optional<R> find(String name, RecordVersion version, Class<R> type) {
        R known = version.shared(type);
        if (known != null) {
            return Optional.of(known);
        }
        VersionReader<R> kept = take(name, type);
        VersionReader<R> reader = kept != null ? kept : new VersionReader<>(type);
        Optional<R> record = version.read(reader);
        if (record.isPresent() && reader.isWorthKeeping()) {
            synchronized (this) {
                readers.put(new Use(name, type), reader);
            }
        }
        return record;
    }

    /** Frees the reader of a record that is gone. */
    void forget(String name, Class<?> type) {
        VersionReader<?> unused = take(name, type);
    }

    synchronized void clear() {
        readers.clear();
    }

    @SuppressWarnings("unchecked") // a reader has the class of its key
    private synchronized <R> @Nullable VersionReader<R> take(String name, Class<R> type) {
        return readers.isEmpty() ? null : (VersionReader<R>) readers.remove(new Use(name, type));
    }
}
