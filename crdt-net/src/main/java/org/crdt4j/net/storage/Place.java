// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Where a journal lies, as a number that stays when its directory is moved within a file system, and that a copy does not have. */
final class Place {

    /* The numbers of the files in the file system (inodes). Those of deleted files are given again, so it takes three of them. Where files have no
     * numbers of their own (FAT, exFAT, many FUSE and SMB mounts) the system makes them up each time it mounts the volume: there, a restart would
     * look like a copy. So only systems count that are known to store the numbers. */

    static final long UNKNOWN = 0;

    private static final Set<String> NUMBERED = Set.of(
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

    /* also those that keep times to two seconds only must give back what was set */
    private static final long SECONDS = 2;

    private static final String NUMBER = "unix:ino";
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    /** Which start of the machine this is; unknown where the system does not tell. */
    static final long BOOT = boot(Path.of("/proc/sys/kernel/random/boot_id"));

    /* a write sets both times of a file, the second a moment after the first on some systems */
    private static final long SAME_NANOS = 100_000_000;

    private Place() {}

    private static long boot(Path file) {
        try {
            long boot = 1;
            for (char each : Files.readString(file).strip().toCharArray()) {
                boot = with(boot, each);
            }
            return boot;
        } catch (IOException | SecurityException hidden) {
            return UNKNOWN;
        }
    }

    private static long with(long place, long number) {
        long both = Long.rotateLeft((place ^ number) * FACTOR, Integer.SIZE);
        return both == UNKNOWN ? 1 : both;
    }

    /** The place of a journal that is there; unknown if the file system does not number its files for good. */
    static long of(Path journal) throws IOException {
        Path directory = journal.toAbsolutePath().getParent();
        if (directory == null
                || !journal.getFileSystem().supportedFileAttributeViews().contains("unix")
                || !isNumbered(typeOf(directory))) {
            return UNKNOWN;
        }
        long place = 1;
        for (Path part : List.of(journal, directory, directory.resolve(DirectoryLock.NAME))) {
            long number = Files.exists(part) ? ((Number) Files.getAttribute(part, NUMBER)).longValue() : 0;
            place = Long.rotateLeft((place ^ number) * FACTOR, Integer.SIZE);
        }
        return place == UNKNOWN ? 1 : place;
    }

    /**
     * The place of a journal together with the time of its snapshot: a file that is overwritten in place, as when a backup is put back, keeps its
     * number, but not its time.
     */
    static long with(long place, Path snapshot) throws IOException {
        if (place == UNKNOWN || !Files.exists(snapshot)) {
            return place;
        }
        return with(place, Files.getLastModifiedTime(snapshot).to(TimeUnit.NANOSECONDS));
    }

    /**
     * The place of a new, empty file together with the time when it was made, which no program can set. Where the file system does not keep that, the system
     * gives the time of the last change instead; then it is the place alone.
     */
    static long withBirth(long place, Path file) throws IOException {
        if (place == UNKNOWN) {
            return UNKNOWN;
        }
        long born = born(file);
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        return born(file) == born ? with(place, born) : place;
    }

    /** Whether a file is the one of which this was noted, as far as that can be known. */
    static boolean isBirth(long noted, long place, Path file) throws IOException {
        return noted == UNKNOWN || place == UNKNOWN || noted == place || noted == with(place, born(file));
    }

    private static long born(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class)
                .creationTime()
                .to(TimeUnit.NANOSECONDS);
    }

    /** Whether a file that is only written to was given another time, as when a backup is put back with the times that its files had. */
    static boolean isTouched(Path file) throws IOException {
        long changed = ((FileTime) Files.getAttribute(file, "unix:ctime")).to(TimeUnit.NANOSECONDS);
        return Math.abs(changed - Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS)) > SAME_NANOS;
    }

    /** Gives a file that is complete and forced a time that every file system can keep, and has that written. */
    static void settleTime(Path file) throws IOException {
        long now = Files.getLastModifiedTime(file).to(TimeUnit.SECONDS);
        Files.setLastModifiedTime(file, FileTime.from(now / SECONDS * SECONDS, TimeUnit.SECONDS));
        Interrupts.defer(() -> {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.force(true);
                return true;
            }
        });
    }

    /** Whether files keep their numbers while a file system of this type is mounted again. */
    static boolean isNumbered(String type) {
        return NUMBERED.contains(type.toLowerCase(Locale.ROOT));
    }

    private static String typeOf(Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (IOException hidden) { // in some containers the mount point cannot be found
            return "";
        }
    }
}
