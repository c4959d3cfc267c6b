// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** A storage that counts how often a call would wait for a disk. A call of {@link #force} without new records costs nothing. */
final class CountedDisk implements Storage {

    private final InMemoryStorage memory = new InMemoryStorage();
    private int unflushed;
    private int flushes;
    private boolean isPaused;
    private boolean isFull;

    /** Returns the flushes of a call. */
    int flushesOf(Runnable call) {
        int before = flushes;
        call.run();
        return flushes - before;
    }

    /** Runs writes as another thread would that is still waiting for its flush: the records stay for the next call that forces. */
    void asAnotherThread(Runnable writes) {
        isPaused = true;
        try {
            writes.run();
        } finally {
            isPaused = false;
        }
    }

    int unflushedRecords() {
        return unflushed;
    }

    /** Lets the next flush fail. */
    void fill() {
        isFull = true;
    }

    @Override
    public Optional<byte[]> loadSnapshot() {
        return memory.loadSnapshot();
    }

    @Override
    public List<byte[]> loadRecords() {
        return memory.loadRecords();
    }

    @Override
    public void append(byte[] record) {
        memory.append(record);
        unflushed++;
    }

    @Override
    public void force() {
        if (unflushed == 0 || isPaused) {
            return;
        } else if (isFull) {
            throw new UncheckedIOException(new IOException("No space left on device"));
        }
        unflushed = 0;
        flushes++;
    }

    @Override
    public void replaceBy(byte[] snapshot) {
        memory.replaceBy(snapshot);
    }

    @Override
    public void close() {}
}
