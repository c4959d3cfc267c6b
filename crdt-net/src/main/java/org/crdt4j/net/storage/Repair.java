// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.crdt4j.error.CorruptDataException;

/** Truncates a damaged journal, or discards the generation of a damaged snapshot. */
final class Repair {

    /* A record depends on those before it: after a gap, later records would claim to have seen events that are missing, which
     * means removed. So only the records before the damage are kept. The storage then reports possible data loss, and the
     * replica takes its next incarnation.
     *
     * An atomic rename replaces the damaged journal by the repaired one.
     *
     * Nothing is kept of a damaged snapshot: one checksum covers all of it, so any object may be corrupt and would spread to the
     * peers. */

    private static final String DAMAGED = "damaged-";
    private static final String TEMPORARY = "journal-repaired";

    /* Exists while the files of a storage are being deleted. */
    private static final String UNFINISHED = "repair-unfinished";

    private final Disk disk;
    private final Directory directory;

    Repair(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = new Directory(directory);
    }

    Optional<RepairReport> run() throws IOException {
        Path path = directory.path();
        if (!Files.isDirectory(path)) {
            throw new NoSuchFileException(path.toString());
        }
        DirectoryLock lock = DirectoryLock.of(path);
        try {
            if (Files.exists(path.resolve(UNFINISHED))) {
                deleteAll();
            }
            StateFile state = StateFile.read(disk, path);
            long generation = directory.generation(disk, state);
            return generation == 0 ? Optional.empty() : repair(generation, state);
        } finally {
            lock.close();
        }
    }

    private Optional<RepairReport> repair(long generation, StateFile state) throws IOException {
        Path file = directory.journal(generation);
        Path snapshot = directory.snapshot(generation);
        try {
            SnapshotFile.check(disk, snapshot);
        } catch (CorruptDataException damage) { // the journal is useless without it
            return Optional.of(discardGeneration(file, snapshot));
        }
        JournalScan scan = JournalScan.ofDamaged(disk, file, snapshot, JournalScan.Sink.NONE);
        if (scan.damagedTail().isEmpty() && !scan.isHeaderDamaged() && !state.hasLostRecords(generation, scan)) {
            new TrialOpening(disk, snapshot, file).check();
            return Optional.empty();
        }
        /* A copy must still be detected after the repair, which replaces the journal and the state file. A journal without a fingerprint
         * is treated as a copy, and so is a closed storage on another machine. */
        boolean isCopy = scan.isCopied()
                || scan.isHeaderDamaged()
                || state.isReplaced()
                || (state.kind() == StateFile.Kind.CLOSED && state.mayBeEarlier(disk, file));
        Path original = copy(file);
        Path repaired = write(file, snapshot, isCopy);
        new StateFile(StateFile.Kind.TRUNCATED, generation, 0).write(disk, directory.path());
        disk.rename(repaired, file);
        disk.forceDirectory(directory.path());
        long offset = scan.isHeaderDamaged() ? 0 : scan.end();
        return Optional.of(new RepairReport(file, offset, scan.records(), scan.recordsBeyond(), original));
    }

    private RepairReport discardGeneration(Path journal, Path snapshot) throws IOException {
        JournalScan scan = JournalScan.ofDamaged(disk, journal, snapshot, JournalScan.Sink.NONE);
        long records = scan.records() + scan.recordsBeyond();
        Path original = copy(snapshot);
        copy(journal);
        disk.open(directory.path().resolve(UNFINISHED)).close();
        disk.forceDirectory(directory.path());
        deleteAll();
        return new RepairReport(snapshot, 0, 0, records, original);
    }

    private Path copy(Path file) throws IOException {
        Path copy = directory.path().resolve(DAMAGED + file.getFileName());
        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        try (Disk.OpenFile opened = disk.open(copy)) {
            opened.force();
        }
        return copy;
    }

    /* If this is interrupted, the next repair completes it. */
    private void deleteAll() throws IOException {
        directory.deleteOthers(0);
        Disk.delete(directory.path().resolve(StateFile.NAME));
        disk.forceDirectory(directory.path());
        Disk.delete(directory.path().resolve(UNFINISHED));
    }

    private Path write(Path file, Path snapshot, boolean isCopy) throws IOException {
        Path repaired = directory.path().resolve(TEMPORARY);
        try (JournalFile journal = JournalFile.create(disk, repaired, isCopy ? repaired : snapshot)) {
            JournalScan.ofDamaged(disk, file, snapshot, journal::append);
            journal.forceAll();
        }
        return repaired;
    }
}
