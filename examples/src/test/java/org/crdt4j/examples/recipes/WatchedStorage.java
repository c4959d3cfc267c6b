// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.util.List;
import java.util.Optional;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Storage;

/** A storage in memory that runs an action of the test in each write and each flush. */
final class WatchedStorage implements Storage {

    private final Storage data = new InMemoryStorage();
    volatile Runnable inAppend = () -> {};
    volatile Runnable inForce = () -> {};

    @Override
    public Optional<byte[]> loadSnapshot() {
        return data.loadSnapshot();
    }

    @Override
    public List<byte[]> loadRecords() {
        return data.loadRecords();
    }

    @Override
    public void append(byte[] record) {
        inAppend.run();
        data.append(record);
    }

    @Override
    public void force() {
        inForce.run();
    }

    @Override
    public void replaceBy(byte[] snapshot) {
        data.replaceBy(snapshot);
    }

    @Override
    public void close() {
        data.close();
    }
}
