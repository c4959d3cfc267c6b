// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;

/** Restores a replica from the files of a generation without changing them. Right checksums alone do not show that this is possible. */
final class TrialOpening implements Storage {

    /* The application may have raised any limit. Its classes are not needed, since a replica keeps values that it cannot read. */
    private static final int MOST = Integer.MAX_VALUE - 1_024;
    private static final Limits WIDEST = new Limits(MOST, MOST, 1_000, MOST, MOST);

    /** Ends the trial at the first write, which a replica makes when it has read everything. */
    private static final class Restored extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Disk disk;
    private final Path snapshot;
    private final Path journal;

    TrialOpening(Disk disk, Path snapshot, Path journal) {
        this.disk = disk;
        this.snapshot = snapshot;
        this.journal = journal;
    }

    /** Throws what opening a replica would throw. */
    void check() {
        try {
            Replica.builder("repair")
                    .codec(Codec.standard().with(WIDEST))
                    .storage(this)
                    .open()
                    .close();
        } catch (Restored expected) {
            // all was read
        }
    }

    @Override
    public Optional<InputStream> openSnapshot() {
        try {
            return Optional.of(SnapshotFile.read(disk, snapshot));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public Optional<byte[]> loadSnapshot() {
        try (InputStream content = SnapshotFile.read(disk, snapshot)) {
            return Optional.of(content.readAllBytes());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void readRecords(Consumer<byte[]> reader) {
        try {
            JournalScan.of(disk, journal, snapshot, reader::accept);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public List<byte[]> loadRecords() {
        List<byte[]> records = new ArrayList<>();
        readRecords(records::add);
        return records;
    }

    @Override
    public boolean detectsMissingRecords() {
        return true;
    }

    @Override
    public void append(byte[] record) {
        throw new Restored();
    }

    @Override
    public void replaceBy(byte[] content) {
        throw new Restored();
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return "the storage in " + snapshot.getParent();
    }
}
