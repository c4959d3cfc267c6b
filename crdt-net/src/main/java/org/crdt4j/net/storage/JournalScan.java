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

/** Reads a journal, up to its end or up to where it stops making sense. */
final class JournalScan {

    /* If a record is unreadable and not followed by zeros, it was being written or was damaged later. A later record tells which: if the file
     * had been forced beyond the unreadable one by then, that one was once complete, and the journal is refused as damaged. Otherwise the tail
     * had not been sent to any peer. Only the last forced records cannot be told from an unforced tail, so a caller that drops a tail must
     * assume that peers have received it. */

    private static final int WINDOW_BYTES = 1 << 18;

    private final Path file;
    private final Disk.Opened opened;
    private final Set<Long> places;
    private final long size;
    private final Sink sink;
    private long records;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;
    private long end = JournalRecord.FIRST;
    private boolean mayBeDamaged;
    private boolean isMarkDamaged;
    private long recordsBeyond;
    private boolean sealed;
    private boolean copied;
    private @Nullable DamagedTail damagedTail;

    private static final class Found {

        private final int length;
        private final long forced;
        private final byte[] content;

        Found(int length, long forced, byte[] content) {
            this.length = length;
            this.forced = forced;
            this.content = content;
        }

        long end(long at) {
            return at + JournalRecord.HEADER_BYTES + content.length;
        }
    }

    /** Takes the records one at a time, so that they need not all fit into memory. */
    interface Sink {

        Sink NONE = record -> {};

        void take(byte[] record) throws IOException;
    }

    private JournalScan(Path file, Disk.Opened opened, Set<Long> places, Sink sink) throws IOException {
        this.sink = sink;
        this.places = places;
        this.file = file;
        this.opened = opened;
        this.size = opened.size();
    }

    /** Reads the journal that belongs to a snapshot. */
    static JournalScan of(Disk disk, Path file, Path snapshot, Sink sink) throws IOException {
        return of(disk, file, snapshot, sink, false);
    }

    /** The same, but damage anywhere ends the journal, and the whole records behind it are counted. */
    static JournalScan ofDamaged(Disk disk, Path file, Path snapshot, Sink sink) throws IOException {
        return of(disk, file, snapshot, sink, true);
    }

    private static JournalScan of(Disk disk, Path file, Path snapshot, Sink sink, boolean mayBeDamaged)
            throws IOException {
        /* the first version of the library did not look at the time of the snapshot */
        Set<Long> places = new HashSet<>(List.of(disk.place(file), disk.place(file, snapshot)));
        try (Disk.Opened opened = disk.open(file)) {
            JournalScan scan = new JournalScan(file, opened, places, sink);
            scan.mayBeDamaged = mayBeDamaged;
            scan.run();
            return scan;
        }
    }

    /** Whether nothing was written behind its mark. */
    static boolean isUnused(Disk disk, Path file) throws IOException {
        try (Disk.Opened opened = disk.open(file)) {
            JournalScan scan = new JournalScan(file, opened, Set.of(), Sink.NONE);
            return scan.nextThatIsNotZero(JournalRecord.FIRST) >= scan.size;
        }
    }

    /** How many records there are up to the end. */
    long records() {
        return records;
    }

    /** Behind the last record that is whole. */
    long end() {
        return end;
    }

    /** Whether the last thing in it is a seal. */
    boolean isSealed() {
        return sealed;
    }

    /** Whether it was made at another place. */
    boolean isCopied() {
        return copied;
    }

    Optional<DamagedTail> damagedTail() {
        return Optional.ofNullable(damagedTail);
    }

    /** Whether the journal does not begin as it should; the records may be whole all the same. */
    boolean isMarkDamaged() {
        return isMarkDamaged;
    }

    /** How many whole records there are behind the damage, if this was read as a damaged journal. */
    long recordsBeyond() {
        return recordsBeyond;
    }

    private void run() throws IOException {
        ByteBuffer start = bytes(0, (int) Math.min(size, JournalRecord.FIRST));
        isMarkDamaged = !JournalRecord.isMark(start);
        if (isMarkDamaged && !mayBeDamaged) {
            throw JournalFile.damagedRecord(file, 0, "this is not the beginning of a journal");
        }
        long madeAt = isMarkDamaged ? Place.UNKNOWN : JournalRecord.placeIn(start);
        copied = madeAt != Place.UNKNOWN && !places.contains(Place.UNKNOWN) && !places.contains(madeAt);
        for (Found found = find(end); found != null; found = find(end)) {
            sealed = found.length == JournalRecord.SEAL;
            if (!sealed) {
                sink.take(found.content);
                records++;
            }
            end = found.end(end);
        }
        long stray = nextThatIsNotZero(end);
        if (stray < size) {
            sealed = false;
            lookBeyond(stray);
            damagedTail = new DamagedTail(file, end, "what begins here is no whole record");
        }
    }

    private void lookBeyond(long stray) throws IOException {
        for (long at = Math.max(end + 1, stray - JournalRecord.HEADER_BYTES);
                at + JournalRecord.HEADER_BYTES <= size;
                at++) {
            Found found = find(at);
            if (found != null && mayBeDamaged) {
                recordsBeyond += found.length == JournalRecord.SEAL ? 0 : 1;
                at = found.end(at) - 1;
            } else if (found != null && found.forced > end) {
                throw JournalFile.damagedRecord(
                        file, end, "this was whole once, since the record at byte " + at + " was written after it");
            }
        }
    }

    private @Nullable Found find(long at) throws IOException {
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
        return new Found(length, forced, copy);
    }

    private long nextThatIsNotZero(long from) throws IOException {
        for (long at = from; at < size; ) {
            ByteBuffer piece = bytes(at, (int) Math.min(WINDOW_BYTES, size - at));
            while (piece.hasRemaining()) {
                if (piece.get() != 0) {
                    return at;
                }
                at++;
            }
        }
        return size;
    }

    /* a part of the file, which must not reach beyond its end */
    private ByteBuffer bytes(long at, int length) throws IOException {
        if (at < windowAt || at + length > windowAt + window.limit()) {
            window = ByteBuffer.allocate((int) Math.min(Math.max(length, WINDOW_BYTES), size - at));
            opened.read(window, at);
            window.flip();
            windowAt = at;
        }
        return window.slice((int) (at - windowAt), length);
    }
}
