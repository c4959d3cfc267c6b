// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.Optional;

/** A storage that stores nothing. */
enum NoStorage implements Storage {
    INSTANCE;

    @Override
    public Optional<byte[]> loadSnapshot() {
        return Optional.empty();
    }

    @Override
    public List<byte[]> loadRecords() {
        return List.of();
    }

    @Override
    public void append(byte[] record) {
        // nothing is stored
    }

    @Override
    public void replaceBy(byte[] snapshot) {
        // nothing is stored
    }

    @Override
    public void close() {
        // there is nothing to release
    }
}
