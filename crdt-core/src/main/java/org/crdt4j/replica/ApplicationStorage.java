// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;
import org.crdt4j.replica.journal.JournalStorage;

/** Adapts the application's storage to the journal. */
record ApplicationStorage(Storage storage) implements JournalStorage {

    @Override
    public boolean keepsNothing() {
        return storage == NoStorage.INSTANCE;
    }

    @Override
    public boolean mayHaveForgotten() {
        return storage.mayHaveForgotten();
    }

    @Override
    public boolean isCopy() {
        return storage.isCopy();
    }

    @Override
    public boolean mayBeEarlier() {
        return storage.mayBeEarlier();
    }

    @Override
    public Optional<InputStream> openSnapshot() {
        return storage.openSnapshot();
    }

    @Override
    public void readRecords(Consumer<byte[]> reader) {
        storage.readRecords(reader);
    }

    @Override
    public void append(byte[] record) {
        storage.append(record);
    }

    @Override
    public void force() {
        storage.force();
    }

    @Override
    public Snapshot beginSnapshot() {
        return new Written(storage.beginSnapshot());
    }

    @Override
    public void close() {
        storage.close();
    }

    private record Written(SnapshotWriter writer) implements Snapshot {

        @Override
        public void checkRoom(byte[] part) {
            if (writer instanceof CollectedSnapshot collected) {
                collected.checkRoom(part);
            }
        }

        @Override
        public void add(byte[] part) {
            writer.add(part);
        }

        @Override
        public boolean isReady() {
            return writer.isReady();
        }

        @Override
        public void execute(Runnable work) {
            writer.execute(work);
        }

        @Override
        public void complete() {
            writer.complete();
        }

        @Override
        public void settle() {
            writer.settle();
        }

        @Override
        public void close() {
            writer.close();
        }
    }
}
