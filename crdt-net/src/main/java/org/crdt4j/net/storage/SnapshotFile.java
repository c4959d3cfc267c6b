// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.LimitExceededException;

/** A file that holds a snapshot: a mark, the length, a checksum, the bytes. It is whole before it gets its name, and read a piece at a time. */
final class SnapshotFile implements Closeable {

    /* Who adds a part has a lock that others wait for, and a busy disk may take long to take it. So parts are written by the storage's own thread. The file is
     * forced regularly, so that there is never much left to wait for. */
    private static final int FORCED_BYTES = 1 << 23;
    private static final int MANY_WAITING = 1 << 22;
    private static final int MOST_WAITING = 1 << 25;

    /* Format 2 is for what is too long for format 1: of the length it has the lower half. The file itself says the rest. */
    private static final long MARK = 0x6372_6474_346A_5301L; // "crdt4jS", format 1
    private static final long LONG_MARK = MARK + 1;
    private static final int WINDOW_BYTES = 1 << 18;
    private static final int HEADER_BYTES = Long.BYTES + 2 * Integer.BYTES;

    private final Disk.Opened opened;
    private final CRC32C checksum = new CRC32C();
    private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final ReentrantLock writing = new ReentrantLock();
    private volatile long adder;
    private volatile int lastBytes;
    private volatile boolean closed;
    private long written = HEADER_BYTES;
    private long forced = HEADER_BYTES;

    private SnapshotFile(Disk.Opened opened) {
        this.opened = opened;
    }

    /** Begins a file in place of what was there. */
    static SnapshotFile create(Disk disk, Path file) throws IOException {
        Disk.Opened opened = disk.open(file);
        boolean begun = false;
        try {
            opened.truncate(0);
            begun = true;
            return new SnapshotFile(opened);
        } finally {
            if (!begun) {
                opened.close();
            }
        }
    }

    /** Takes a part, which does not change any more. It is written later. */
    void add(byte[] part) {
        adder = Thread.currentThread().getId();
        lastBytes = part.length;
        waitingBytes.addAndGet(part.length);
        waiting.add(part);
    }

    /** Whether few parts wait. */
    boolean isReady() {
        return waitingBytes.get() < MANY_WAITING;
    }

    /** Whether this thread has added the last part behind very many others: then it has to wait as well, or they would fill the memory. */
    boolean isTooFast() {
        return waitingBytes.get() - lastBytes > MOST_WAITING
                && adder == Thread.currentThread().getId();
    }

    /** Writes the parts that wait. */
    void writeSome() throws IOException {
        writing.lock();
        try {
            writeWaiting();
        } catch (IOException failure) {
            if (!closed) { // else it was given up
                throw failure;
            }
        } finally {
            writing.unlock();
        }
    }

    private void writeWaiting() throws IOException {
        for (byte[] part = waiting.poll(); part != null; part = waiting.poll()) {
            opened.write(ByteBuffer.wrap(part), written);
            checksum.update(part, 0, part.length);
            written += part.length;
            waitingBytes.addAndGet(-part.length);
            if (written - forced > FORCED_BYTES) {
                forced = written;
                opened.force();
            }
        }
    }

    /** Writes what is left, and the header; returns when the whole file would survive the loss of power. */
    void finish() throws IOException {
        writing.lock();
        try {
            writeWaiting();
            long length = written - HEADER_BYTES;
            ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                    .putLong(markFor(length))
                    .putInt((int) length)
                    .putInt((int) checksum.getValue())
                    .flip();
            opened.write(header, 0);
            opened.force();
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        opened.close();
    }

    private static long markFor(long length) {
        return length <= Integer.MAX_VALUE ? MARK : LONG_MARK;
    }

    /** Opens a file to be read from its beginning to its end, after a look whether all of it is whole. */
    static InputStream read(Disk disk, Path file) throws IOException {
        check(disk, file);
        return new Content(disk.open(file));
    }

    /** Refuses a file that is damaged. */
    static void check(Disk disk, Path file) throws IOException {
        try (Disk.Opened opened = disk.open(file)) {
            ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
            opened.read(header, 0);
            long length = opened.size() - HEADER_BYTES;
            long mark = header.hasRemaining() ? 0 : header.flip().getLong();
            if (mark != MARK && mark != LONG_MARK) {
                throw damaged(file, 0, "this is not the beginning of a snapshot");
            }
            int declared = header.getInt();
            if (mark != markFor(length) || declared != (int) length) {
                throw damaged(file, Long.BYTES, declared + " bytes are declared, but there are " + length);
            }
            if (checksum(opened) != header.getInt()) {
                throw damaged(file, HEADER_BYTES, "the checksum is wrong");
            }
        }
    }

    private static int checksum(Disk.Opened opened) throws IOException {
        CRC32C checksum = new CRC32C();
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
        for (long at = HEADER_BYTES; at < opened.size(); at += window.limit()) {
            opened.read(window.clear(), at);
            checksum.update(window.flip().duplicate());
        }
        return (int) checksum.getValue();
    }

    /** What stands behind the header. */
    private static final class Content extends InputStream {

        /* some virtual machines have no longer arrays */
        private static final int MOST_BYTES = Integer.MAX_VALUE - 8;

        private final Disk.Opened opened;
        private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
        private long at = HEADER_BYTES;

        Content(Disk.Opened opened) {
            this.opened = opened;
        }

        private boolean isOver() throws IOException {
            if (!window.hasRemaining()) {
                opened.read(window.clear(), at);
                window.flip();
                at += window.limit();
            }
            return !window.hasRemaining();
        }

        @Override
        public int read() throws IOException {
            return isOver() ? -1 : window.get() & 0xFF;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (length > 0 && isOver()) {
                return -1;
            }
            int count = Math.min(length, window.remaining());
            window.get(into, from, count);
            return count;
        }

        @Override
        public byte[] readAllBytes() throws IOException {
            long left = opened.size() - at + window.remaining();
            if (left > MOST_BYTES) {
                throw new LimitExceededException("a snapshot of " + left
                        + " bytes, which no array can hold: read it as a stream (Storage.openSnapshot)");
            }
            return super.readAllBytes();
        }

        @Override
        public void close() throws IOException {
            opened.close();
        }
    }

    private static CorruptDataException damaged(Path file, long offset, String reason) {
        return JournalFile.damaged(file, offset, reason);
    }
}
