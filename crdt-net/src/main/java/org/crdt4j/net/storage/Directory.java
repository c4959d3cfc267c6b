// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.error.CorruptDataException;

/** Names the files of a storage. Each generation has a snapshot and a journal; only the latest generation is read. */
final class Directory {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.net");
    private static final Pattern NAME = Pattern.compile("(snapshot|journal)-([0-9]{19})");
    private static final String TEMPORARY = "snapshot-unfinished";
    private static final int DIGITS = 19;

    /* Checking a file costs as much as an update that is not forced. */
    private static final int UPDATES_PER_CHECK = 100;

    private final Path path;
    private final AtomicLong updates = new AtomicLong();

    Directory(Path path) {
        this.path = path;
    }

    /** Creates a directory and its parents, so that they survive a power failure. */
    static void create(Disk disk, Path path) throws IOException {
        List<Path> missing = new ArrayList<>();
        for (Path each = path.toAbsolutePath(); each != null && !Files.exists(each); each = each.getParent()) {
            missing.add(each);
        }
        Files.createDirectories(path);
        for (Path created : missing) {
            Path parent = created.getParent();
            if (parent != null) {
                disk.forceDirectory(parent);
            }
        }
    }

    Path path() {
        return path;
    }

    Path snapshot(long generation) {
        return file("snapshot-", generation);
    }

    Path journal(long generation) {
        return file("journal-", generation);
    }

    /* Updates ask for the snapshot, and String.format would take longer than the check of the file. */
    private Path file(String kind, long generation) {
        String digits = Long.toString(generation);
        return path.resolve(kind + "0".repeat(DIGITS - digits.length()) + digits);
    }

    /** The snapshot that is being written; a rename commits it. */
    Path temporarySnapshot() {
        return path.resolve(TEMPORARY);
    }

    /**
     * Returns the current generation, or 0 if the storage is new. Deletes nothing.
     *
     * @throws CorruptDataException if a file is missing
     */
    long generation(Disk disk, StateFile state) throws IOException {
        long snapshot = latest("snapshot");
        long journal = latest("journal");
        if (journal < snapshot) {
            throw missing(journal(snapshot));
        }
        /* The next journal is created before its snapshot is committed. Until then it is empty, or gets the same records as the
         * previous journal, which is deleted only after the commit. */
        boolean isPrepared = journal == snapshot + 1
                && ((snapshot > 0 && Files.exists(journal(snapshot))) || JournalScan.isUnused(disk, journal(journal)));
        if (journal > snapshot && !isPrepared) {
            throw missing(snapshot(journal));
        }
        if (state.generation() > snapshot) {
            throw missing(snapshot(state.generation()));
        }
        return snapshot;
    }

    /** Refuses an update if the snapshot was deleted, without which the journal is useless; checks only periodically if updates are not forced. */
    void checkSnapshot(long generation, Durability durability) throws IOException {
        boolean isDue = durability == Durability.POWER_LOSS || updates.incrementAndGet() % UPDATES_PER_CHECK == 0;
        if (isDue && isKnownToBeDeleted(generation)) {
            throw Failures.deleted(snapshot(generation));
        }
    }

    /* Each tick of a node makes this check, so an error here would stop a replica that changes nothing. The next update checks again. */
    private boolean isKnownToBeDeleted(long generation) {
        try {
            return Files.notExists(snapshot(generation));
        } catch (OutOfMemoryError shortage) {
            return false;
        }
    }

    private static CorruptDataException missing(Path file) {
        return new CorruptDataException("the storage in " + file.getParent() + " is incomplete: "
                + file.getFileName()
                + " is missing. Nothing was changed: restore the file or the directory, or start with"
                + " an empty directory; the replica then catches up from its peers");
    }

    private long latest(String kind) throws IOException {
        long latest = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches() && name.group(1).equals(kind)) {
                    latest = Math.max(latest, Long.parseLong(name.group(2)));
                }
            }
        }
        return latest;
    }

    /** Deletes the generations before one. They are never read, so a file that another program holds, such as a virus scanner, is left for the next call. */
    void deleteBefore(long generation) {
        try {
            filesOf(number -> number < generation).forEach(Directory::deleteObsolete);
        } catch (IOException withoutHandle) {
            logObsolete("files in " + path, withoutHandle);
        }
    }

    private static void deleteObsolete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException held) {
            logObsolete("file " + file, held);
        }
    }

    private static void logObsolete(String what, IOException failure) {
        LOGGER.log(
                Level.WARNING,
                "the obsolete {0} cannot be deleted ({1}); the storage tries again after its next snapshot",
                what,
                Failures.reason(failure));
    }

    /** Deletes an unfinished snapshot, and the journal that was prepared for it. */
    void deleteUncommitted(long generation) throws IOException {
        Disk.delete(temporarySnapshot());
        Disk.delete(journal(generation + 1));
    }

    /** Deletes the files of all other generations, and an unfinished snapshot. */
    void deleteOthers(long generation) throws IOException {
        deleteBefore(generation);
        Disk.delete(temporarySnapshot());
        for (Path file : filesOf(number -> number > generation)) {
            Disk.delete(file);
        }
    }

    private List<Path> filesOf(LongPredicate generations) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches() && generations.test(Long.parseLong(name.group(2)))) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
