// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that is complete and still has to reach the disk, and the journal that belongs to it. Until it has its name, the generation before counts, and
 * both journals get the records.
 */
final class NextGeneration {

    /* The snapshot is completed under the replica's lock, where nothing may wait for the disk. So the journal is made by the thread that settles, and
     * records wait in memory until then. A writer that finds no journal need not write to it: its record is forced before the snapshot gets its name. */

    final long number;
    private final Disk disk;
    private final Directory directory;
    private final SnapshotFile snapshot;
    private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock appending = new ReentrantLock();
    private final ReentrantLock settling = new ReentrantLock();
    private volatile @Nullable JournalFile journal;
    private boolean begun;

    NextGeneration(Disk disk, Directory directory, SnapshotFile snapshot, long number) {
        this.disk = disk;
        this.directory = directory;
        this.snapshot = snapshot;
        this.number = number;
    }

    /** What is done when the snapshot has its name. */
    interface Begun {
        void with(JournalFile journal) throws IOException;
    }

    void append(byte[] record) throws IOException {
        appending.lock();
        try {
            JournalFile made = journal;
            if (made == null) {
                waiting.add(record.clone());
            } else {
                made.append(record);
            }
        } finally {
            appending.unlock();
        }
    }

    /** Returns when all that was appended before will be there once this generation counts. */
    void keep(Durability durability) throws IOException {
        JournalFile made = journal;
        if (made != null) {
            made.keep(durability);
        }
    }

    /** Returns when the snapshot is on the disk and has its name; does that, unless it is done. */
    void settle(Begun then) throws IOException {
        settling.lock();
        try {
            if (!begun) {
                begun = true; // what fails is not tried again: the generation before is whole
                then.with(settleNow());
            }
        } finally {
            settling.unlock();
        }
    }

    private JournalFile settleNow() throws IOException {
        Path unnamed = directory.unnamedSnapshot();
        snapshot.finish();
        snapshot.close();
        Place.settleTime(unnamed);
        JournalFile made = JournalFile.create(disk, directory.journal(number), unnamed);
        takeWaiting(made);
        made.write();
        appending.lock();
        try {
            takeWaiting(made);
            journal = made;
        } finally {
            appending.unlock();
        }
        made.forceAll();
        disk.forceNames(directory.path());
        disk.rename(unnamed, directory.snapshot(number));
        disk.forceNames(directory.path());
        return made;
    }

    private void takeWaiting(JournalFile made) throws IOException {
        for (byte[] record = waiting.poll(); record != null; record = waiting.poll()) {
            made.append(record);
        }
    }
}
