// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A storage that lasts as long as the process: for tests, and for reopening a replica within a process. Thread-safe. */
public final class InMemoryStorage implements Storage {

    private final List<byte[]> records = new ArrayList<>();
    private byte @Nullable [] snapshot;
    private boolean attached;

    /** Creates an empty storage. */
    public InMemoryStorage() {}

    @Override
    public synchronized void attach() {
        if (attached) {
            throw new IllegalStateException(
                    "another replica is open with this storage: close it first, or give each replica a storage of its"
                            + " own");
        }
        attached = true;
    }

    @Override
    public synchronized Optional<byte[]> loadSnapshot() {
        return Optional.ofNullable(snapshot).map(byte[]::clone);
    }

    @Override
    public synchronized List<byte[]> loadRecords() {
        return records.stream().map(byte[]::clone).toList();
    }

    @Override
    public synchronized void append(byte[] record) {
        records.add(record.clone());
    }

    @Override
    public synchronized void replaceBy(byte[] newSnapshot) {
        snapshot = newSnapshot.clone();
        records.clear();
    }

    /** Keeps the data, so that the storage can be opened again. */
    @Override
    public synchronized void close() {
        attached = false;
    }
}
