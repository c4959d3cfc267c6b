// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Records whether the storage was closed cleanly. If so, it has the end offset of the journal; if not, the {@link Durability} in
 * use.
 */
record StateFile(Kind kind, long generation, long end, long boot, long machine, boolean isReplaced) {

    /* The journal cannot record this itself: after a power failure it may end at an earlier seal. So this file is forced before
     * the first record after an opening.
     *
     * Each write creates a new file that contains its own fingerprint and creation time, which no program can choose. A backup
     * that is restored in place contains those of an earlier file. */

    enum Kind {
        /** There is no such file: the storage is new, or was written by 0.1.0. */
        ABSENT(0),
        /** The file is damaged, so nothing is known. */
        UNREADABLE(0),
        CLOSED(1),
        OPEN_FOR_POWER_LOSS(2),
        OPEN_FOR_PROCESS_CRASH(3),
        /** A repair has truncated the journal. */
        TRUNCATED(4);

        /* the stored value */
        private final int code;

        Kind(int code) {
            this.code = code;
        }

        private static Kind of(int code) {
            return Arrays.stream(values())
                    .filter(kind -> code > 0 && kind.code == code)
                    .findFirst()
                    .orElse(UNREADABLE);
        }
    }

    static final String NAME = "state";
    private static final String TEMPORARY = "state-unfinished";

    private static final long MAGIC = 0x6372_6474_346A_5403L; // "crdt4jT", format 3
    private static final int BYTES = 6 * Long.BYTES + 2 * Integer.BYTES;

    /** Creates a state for writing; {@link #write} adds the fingerprints. */
    StateFile(Kind kind, long generation, long end) {
        this(kind, generation, end, 0, 0, false);
    }

    static StateFile open(Durability durability, long generation) {
        boolean forced = durability == Durability.POWER_LOSS;
        return new StateFile(forced ? Kind.OPEN_FOR_POWER_LOSS : Kind.OPEN_FOR_PROCESS_CRASH, generation, 0);
    }

    static StateFile closed(long generation, long end) {
        return new StateFile(Kind.CLOSED, generation, end);
    }

    static StateFile read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            return new StateFile(Kind.ABSENT, 0, 0);
        }
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        try (Disk.OpenFile opened = disk.open(file)) {
            opened.read(bytes, 0);
        }
        bytes.flip();
        boolean isValid = bytes.limit() == BYTES
                && bytes.getLong(0) == MAGIC
                && bytes.getInt(BYTES - Integer.BYTES) == checksum(bytes.array());
        if (!isValid) {
            return new StateFile(Kind.UNREADABLE, 0, 0);
        }
        bytes.getLong();
        long generation = bytes.getLong();
        long end = bytes.getLong();
        long boot = bytes.getLong();
        long machine = bytes.getLong();
        long self = bytes.getLong();
        boolean isReplaced = !DirectoryFingerprint.matchesCreation(self, disk.fingerprint(file), file);
        return new StateFile(Kind.of(bytes.getInt()), generation, end, boot, machine, isReplaced);
    }

    /**
     * Returns whether this may be a restored earlier state. That is so if the storage was open and the machine has rebooted or
     * the journal was touched, or if it was closed and is now on another machine, which may be a clone of an image.
     */
    boolean mayBeEarlier(Disk disk, Path journal) throws IOException {
        if (disk.fingerprint(journal) == DirectoryFingerprint.UNKNOWN) {
            return false;
        }
        boolean isRebooted = boot != DirectoryFingerprint.UNKNOWN
                && disk.boot() != DirectoryFingerprint.UNKNOWN
                && boot != disk.boot();
        boolean isOpen = kind == Kind.OPEN_FOR_POWER_LOSS || kind == Kind.OPEN_FOR_PROCESS_CRASH;
        return isOpen
                ? isRebooted || DirectoryFingerprint.isTouched(journal)
                : kind == Kind.CLOSED && isRebooted && MachineFingerprint.differ(machine, disk.machine());
    }

    /** Returns whether the storage was closed cleanly and its journal has not changed since. */
    boolean isCleanEnd(long journal, JournalScan scan) {
        if (scan.damagedTail().isPresent()) {
            return false;
        }
        return isUnrecorded(journal, scan)
                ? scan.isSealed()
                : kind == Kind.CLOSED && generation == journal && end == scan.end();
    }

    /** Returns whether the journal lacks records that it had at its clean close. The seal at its end has no change, so it may be missing. */
    boolean hasLostRecords(long journal, JournalScan scan) {
        return kind == Kind.CLOSED && generation == journal && scan.end() < end - JournalRecord.HEADER_BYTES;
    }

    /**
     * Returns whether 0.1.0 was the last to write the journal. It knows nothing of this file, so after a rollback the journal
     * has grown beyond the recorded end.
     */
    boolean isUnrecorded(long journal, JournalScan scan) {
        boolean hasGrown = journal > generation || (journal == generation && scan.end() > end);
        return kind == Kind.ABSENT || (kind == Kind.CLOSED && hasGrown);
    }

    /** Replaces the file atomically and durably. */
    void write(Disk disk, Path directory) throws IOException {
        Path temporary = directory.resolve(TEMPORARY);
        Disk.delete(temporary);
        try (Disk.OpenFile opened = disk.open(temporary)) {
            ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                    .putLong(MAGIC)
                    .putLong(generation)
                    .putLong(end)
                    .putLong(disk.boot())
                    .putLong(disk.machine())
                    .putLong(disk.creationFingerprint(temporary))
                    .putInt(kind.code);
            bytes.putInt(checksum(bytes.array())).flip();
            opened.write(bytes, 0);
            opened.force();
        }
        disk.rename(temporary, directory.resolve(NAME));
        disk.forceDirectory(directory);
    }

    private static int checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, BYTES - Integer.BYTES);
        return (int) checksum.getValue();
    }
}
