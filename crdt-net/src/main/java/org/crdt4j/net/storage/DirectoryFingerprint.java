// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A hash of inode numbers that detects a copied directory. It does not change when the directory is moved within its file
 * system.
 */
final class DirectoryFingerprint {

    /* Inode numbers are reused, so three are combined: those of the file, the directory and the lock file. Some file systems
     * (FAT, exFAT, many FUSE and SMB mounts) generate them at each mount, so a restart would look like a copy. Only file systems
     * with stable inode numbers get a fingerprint. */

    static final long UNKNOWN = 0;

    private static final Set<String> STABLE_INODES = Set.of(
            "apfs",
            "bcachefs",
            "btrfs",
            "ceph",
            "ext2",
            "ext3",
            "ext4",
            "f2fs",
            "gfs2",
            "gpfs",
            "hfs",
            "jfs",
            "lustre",
            "nfs",
            "nfs4",
            "nilfs2",
            "ocfs2",
            "overlay",
            "reiserfs",
            "tmpfs",
            "ufs",
            "virtiofs",
            "xfs",
            "zfs");

    /* The coarsest resolution of file times; a time must read back as it was set. */
    private static final long TIME_RESOLUTION_SECONDS = 2;

    private static final String INODE = "unix:ino";
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    /** A hash of the boot id; unknown where the system has none. */
    static final long BOOT = boot(Path.of("/proc/sys/kernel/random/boot_id"));

    /* A write sets mtime and ctime, on some systems not at the same instant. */
    private static final long TOLERANCE_NANOS = 100_000_000;

    private DirectoryFingerprint() {}

    private static long boot(Path file) {
        try {
            long boot = 1;
            for (char each : Files.readString(file).strip().toCharArray()) {
                boot = mix(boot, each);
            }
            return boot;
        } catch (IOException | SecurityException hidden) {
            return UNKNOWN;
        }
    }

    private static long mix(long fingerprint, long number) {
        long both = Long.rotateLeft((fingerprint ^ number) * FACTOR, Integer.SIZE);
        return both == UNKNOWN ? 1 : both;
    }

    /** Returns the fingerprint of an existing file; unknown if the file system has no stable inode numbers. */
    static long of(Path journal) throws IOException {
        Path directory = journal.toAbsolutePath().getParent();
        if (directory == null
                || !journal.getFileSystem().supportedFileAttributeViews().contains("unix")
                || !hasStableInodes(typeOf(directory))) {
            return UNKNOWN;
        }
        long fingerprint = 1;
        for (Path part : List.of(journal, directory, directory.resolve(DirectoryLock.NAME))) {
            long number = Files.exists(part) ? ((Number) Files.getAttribute(part, INODE)).longValue() : 0;
            fingerprint = Long.rotateLeft((fingerprint ^ number) * FACTOR, Integer.SIZE);
        }
        return fingerprint == UNKNOWN ? 1 : fingerprint;
    }

    /**
     * Adds the modification time of the snapshot. A file that a restore overwrites in place keeps its inode, but not its time.
     */
    static long withSnapshotTime(long fingerprint, Path snapshot) throws IOException {
        if (fingerprint == UNKNOWN || !Files.exists(snapshot)) {
            return fingerprint;
        }
        return mix(fingerprint, Files.getLastModifiedTime(snapshot).to(TimeUnit.NANOSECONDS));
    }

    /**
     * Adds the creation time of a new, empty file, which no program can set. Where the file system has no creation times, Java
     * reports the modification time instead; then the fingerprint is returned unchanged.
     */
    static long withCreationTime(long fingerprint, Path file) throws IOException {
        if (fingerprint == UNKNOWN) {
            return UNKNOWN;
        }
        long creationTime = creationTime(file);
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        return creationTime(file) == creationTime ? mix(fingerprint, creationTime) : fingerprint;
    }

    /** Returns false if the stored result of {@link #withCreationTime} certainly belongs to another file. */
    static boolean matchesCreation(long stored, long fingerprint, Path file) throws IOException {
        return stored == UNKNOWN
                || fingerprint == UNKNOWN
                || stored == fingerprint
                || stored == mix(fingerprint, creationTime(file));
    }

    private static long creationTime(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class)
                .creationTime()
                .to(TimeUnit.NANOSECONDS);
    }

    /** Returns whether the modification time of a file was set explicitly, as a restore that preserves times does. */
    static boolean isTouched(Path file) throws IOException {
        long changed = ((FileTime) Files.getAttribute(file, "unix:ctime")).to(TimeUnit.NANOSECONDS);
        return Math.abs(changed - Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS)) > TOLERANCE_NANOS;
    }

    /** Returns whether the last write to a file was after the machine started, and its times were not set since. */
    static boolean isWrittenSinceBoot(Path file) throws IOException {
        return Files.getLastModifiedTime(file).to(TimeUnit.SECONDS) > bootSecond() && !isTouched(file);
    }

    /* only Linux tells it */
    private static long bootSecond() {
        try {
            return Files.readAllLines(Path.of("/proc/stat")).stream()
                    .filter(line -> line.matches("btime [1-9][0-9]{0,17}"))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        } catch (IOException | SecurityException hidden) {
            return Long.MAX_VALUE;
        }
    }

    /** Rounds the modification time of a finished file so that every file system can store it, and forces it. */
    static void roundModificationTime(Path file) throws IOException {
        long now = Files.getLastModifiedTime(file).to(TimeUnit.SECONDS);
        Files.setLastModifiedTime(
                file, FileTime.from(now / TIME_RESOLUTION_SECONDS * TIME_RESOLUTION_SECONDS, TimeUnit.SECONDS));
        Disk.force(file);
    }

    /** Returns whether inode numbers survive a remount on this type of file system. */
    static boolean hasStableInodes(String type) {
        return STABLE_INODES.contains(type.toLowerCase(Locale.ROOT));
    }

    private static String typeOf(Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (IOException hidden) { // in some containers the mount point cannot be found
            return "";
        }
    }
}
