// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.io.ByteArrayOutputStream;
import org.crdt4j.error.LimitExceededException;

/** Collects the parts of a snapshot in memory, for a storage that only accepts whole snapshots. */
final class CollectedSnapshot implements SnapshotWriter {

    private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

    private final Storage storage;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

    CollectedSnapshot(Storage storage) {
        this.storage = storage;
    }

    @Override
    public void add(byte[] part) {
        if ((long) parts.size() + part.length > MAX_BYTES) {
            throw new LimitExceededException("a snapshot of more than " + MAX_BYTES
                    + " bytes, which this storage takes only whole: let it take parts (Storage.beginSnapshot)");
        }
        parts.write(part, 0, part.length);
    }

    @Override
    public void complete() {
        storage.replaceBy(parts.toByteArray());
    }

    @Override
    public void close() {
        parts.reset();
    }
}
