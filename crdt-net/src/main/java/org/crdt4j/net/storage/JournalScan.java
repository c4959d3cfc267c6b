// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.net.storage.StorageReport.DamagedTail;
import org.jspecify.annotations.Nullable;

/** Reads a journal up to its end or its first invalid record. */
final class JournalScan {

    /* An invalid record that is not just zeros is either a torn write or later corruption. A following record tells which: if
     * the file had been forced beyond the invalid record by then, that record was once complete, and the journal is refused as
     * damaged. Otherwise no peer has received the tail. Corruption of the last forced records looks like a torn write, so a
     * caller that drops a tail must assume that peers have received it. */

    private static final int WINDOW_BYTES = 1 << 18;
    private static final byte[] ZEROS = new byte[1 << 12];

    private final Path file;
    private final Disk.OpenFile opened;
    private final Set<Long> fingerprints;
    private final long size;
    private final Sink sink;
    private long records;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;
    private long end = JournalRecord.FIRST;
    private boolean mayBeDamaged;
    private boolean isHeaderDamaged;
    private long recordsBeyond;
    private boolean sealed;
    private boolean copied;
    private @Nullable DamagedTail damagedTail;

    private static final class ParsedRecord {

        private final int length;
        private final long forced;
        private final byte[] content;

        ParsedRecord(int length, long forced, byte[] content) {
            this.length = length;
            this.forced = forced;
            this.content = content;
        }

        long end(long at) {
            return at + JournalRecord.HEADER_BYTES + content.length;
        }
    }

    /** Receives the records one at a time, so that they need not all fit into memory. */
    interface Sink {

        Sink NONE = record -> {};

        void take(byte[] record) throws IOException;
    }

    private JournalScan(Path file, Disk.OpenFile opened, Set<Long> fingerprints, Sink sink) throws IOException {
        this.sink = sink;
        this.fingerprints = fingerprints;
        this.file = file;
        this.opened = opened;
        this.size = opened.size();
    }

    /** Reads the journal that belongs to a snapshot. */
    static JournalScan of(Disk disk, Path file, Path snapshot, Sink sink) throws IOException {
        return of(disk, file, snapshot, sink, false);
    }

    /** Reads a journal for repair: any damage ends it, and the intact records after the damage are counted. */
    static JournalScan ofDamaged(Disk disk, Path file, Path snapshot, Sink sink) throws IOException {
        return of(disk, file, snapshot, sink, true);
    }

    private static JournalScan of(Disk disk, Path file, Path snapshot, Sink sink, boolean mayBeDamaged)
            throws IOException {
        /* The fingerprints of 0.1.0 do not include the time of the snapshot. */
        Set<Long> fingerprints = new HashSet<>(List.of(disk.fingerprint(file), disk.fingerprint(file, snapshot)));
        try (Disk.OpenFile opened = disk.open(file)) {
            JournalScan scan = new JournalScan(file, opened, fingerprints, sink);
            scan.mayBeDamaged = mayBeDamaged;
            scan.run();
            return scan;
        }
    }

    /** Returns whether the journal has nothing after its header. */
    static boolean isUnused(Disk disk, Path file) throws IOException {
        try (Disk.OpenFile opened = disk.open(file)) {
            JournalScan scan = new JournalScan(file, opened, Set.of(), Sink.NONE);
            return scan.nextNonZero(JournalRecord.FIRST) >= scan.size;
        }
    }

    /** Returns the number of records before the end or the damage. */
    long records() {
        return records;
    }

    /** Returns the offset after the last intact record. */
    long end() {
        return end;
    }

    /** Returns whether the journal ends with a seal. */
    boolean isSealed() {
        return sealed;
    }

    /** Returns whether the journal was created in another directory. */
    boolean isCopied() {
        return copied;
    }

    Optional<DamagedTail> damagedTail() {
        return Optional.ofNullable(damagedTail);
    }

    /** Returns whether the header is invalid; the records may still be intact. */
    boolean isHeaderDamaged() {
        return isHeaderDamaged;
    }

    /** Returns the number of intact records after the damage; counted only by {@link #ofDamaged}. */
    long recordsBeyond() {
        return recordsBeyond;
    }

    private void run() throws IOException {
        ByteBuffer start = bytes(0, (int) Math.min(size, JournalRecord.FIRST));
        isHeaderDamaged = !JournalRecord.isHeader(start);
        if (isHeaderDamaged && !mayBeDamaged) {
            throw JournalFile.damagedRecord(file, 0, "this is not the beginning of a journal");
        }
        long stored = isHeaderDamaged ? DirectoryFingerprint.UNKNOWN : JournalRecord.fingerprintIn(start);
        copied = stored != DirectoryFingerprint.UNKNOWN
                && !fingerprints.contains(DirectoryFingerprint.UNKNOWN)
                && !fingerprints.contains(stored);
        for (ParsedRecord found = recordAt(end); found != null; found = recordAt(end)) {
            sealed = found.length == JournalRecord.SEAL;
            if (!sealed) {
                sink.take(found.content);
                records++;
            }
            end = found.end(end);
        }
        long stray = nextNonZero(end);
        if (stray < size) {
            sealed = false;
            scanPastDamage(stray);
            damagedTail = new DamagedTail(file, end, "what begins here is no whole record");
        }
    }

    private void scanPastDamage(long stray) throws IOException {
        for (long at = Math.max(end + 1, stray - JournalRecord.HEADER_BYTES);
                at + JournalRecord.HEADER_BYTES <= size;
                at = nextPossibleRecord(at + 1)) {
            ParsedRecord found = recordAt(at);
            if (found != null && mayBeDamaged) {
                recordsBeyond += found.length == JournalRecord.SEAL ? 0 : 1;
                at = found.end(at) - 1;
            } else if (found != null && found.forced > end) {
                throw JournalFile.damagedRecord(
                        file, end, "this was whole once, since the record at byte " + at + " was written after it");
            }
        }
    }

    /* A record begins with its length, which is never zero. */
    private long nextPossibleRecord(long from) throws IOException {
        boolean isZero =
                from + Integer.BYTES <= size && bytes(from, Integer.BYTES).getInt() == 0;
        return isZero ? nextNonZero(from) - (Integer.BYTES - 1) : from;
    }

    private @Nullable ParsedRecord recordAt(long at) throws IOException {
        if (at + JournalRecord.HEADER_BYTES > size) {
            return null;
        }
        ByteBuffer header = bytes(at, JournalRecord.HEADER_BYTES);
        int length = header.getInt();
        int checksum = header.getInt();
        long forced = header.getLong();
        if (length != JournalRecord.SEAL && (length <= 0 || length > size - at - JournalRecord.HEADER_BYTES)) {
            return null;
        }
        if (forced < JournalRecord.FIRST || forced > at) {
            return null;
        }
        ByteBuffer content = bytes(at + JournalRecord.HEADER_BYTES, Math.max(0, length));
        if (checksum != JournalRecord.checksum(length, forced, at, content.duplicate())) {
            return null;
        }
        byte[] copy = new byte[content.remaining()];
        content.get(copy);
        return new ParsedRecord(length, forced, copy);
    }

    private long nextNonZero(long from) throws IOException {
        for (long at = from; at < size; at += ZEROS.length) {
            int length = (int) Math.min(ZEROS.length, size - at);
            int offset = bytes(at, length).mismatch(ByteBuffer.wrap(ZEROS, 0, length));
            if (offset >= 0) {
                return at + offset;
            }
        }
        return size;
    }

    /* The range must be within the file. The result is valid until the next call. */
    private ByteBuffer bytes(long at, int length) throws IOException {
        if (at < windowAt || at + length > windowAt + window.limit()) {
            int capacity = (int) Math.min(Math.max(length, WINDOW_BYTES), size - at);
            window = capacity == window.capacity() ? window.clear() : ByteBuffer.allocate(capacity);
            opened.read(window, at);
            window.flip();
            windowAt = at;
        }
        return window.slice((int) (at - windowAt), length);
    }
}
