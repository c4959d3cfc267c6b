// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.crdt4j.error.CorruptDataException;

/** The file that records are appended to. One thread appends at a time, any may write and force. */
final class JournalFile implements Closeable {

    /* The file is longer than what was written: room is made a piece at a time, so that forcing a record need not keep a new length
     * of the file as well. The room is full of zeros, which are no record.
     *
     * The thread that appends holds a lock that others wait for, and a busy disk may take long to accept a record.
     * So the threads that write or force bring the records
     * to the system, in their order and without that lock.
     *
     * What cannot be written whole is cut off again. If that fails too, the next who opens the file finds a damaged tail. */

    private static final int ROOM_BYTES = 1 << 20;

    /* Behind a record of this size there is no more room than that: more such records are likely, and each byte would be written twice. */
    private static final int LARGE_BYTES = 1 << 16;

    private final Path file;
    private final Disk.Opened opened;
    private final Queue<ByteBuffer> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock writing = new ReentrantLock();
    private final ReentrantLock forcing = new ReentrantLock();
    private final Condition forcedFurther = forcing.newCondition();
    private boolean isForcing;
    private long room;
    private volatile long end;
    private volatile long written;
    private volatile long forced;
    private volatile boolean failed;

    private JournalFile(Path file, Disk.Opened opened, long room, long end) {
        this.file = file;
        this.opened = opened;
        this.room = room;
        this.end = end;
        this.written = end;
        this.forced = end;
    }

    /** Begins a file, which is to be forced before it counts. */
    static JournalFile create(Disk disk, Path file, Path snapshot) throws IOException {
        Disk.Opened opened = disk.open(file);
        boolean created = false;
        try {
            opened.truncate(0);
            opened.write(JournalRecord.mark(disk.place(file, snapshot)), 0);
            JournalFile journal = new JournalFile(file, opened, JournalRecord.FIRST, JournalRecord.FIRST);
            journal.makeRoom(JournalRecord.FIRST, ROOM_BYTES);
            created = true;
            return journal;
        } finally {
            if (!created) {
                opened.close();
            }
        }
    }

    /** Goes on with a file that was scanned. What is there may not have reached the disk before, so it is forced first. */
    static JournalFile resume(Disk disk, Path file, JournalScan scanned) throws IOException {
        Disk.Opened opened = disk.open(file);
        boolean resumed = false;
        try {
            opened.force();
            resumed = true;
            return new JournalFile(file, opened, opened.size(), scanned.end());
        } finally {
            if (!resumed) {
                opened.close();
            }
        }
    }

    static CorruptDataException damaged(Path file, long offset, String reason) {
        return new CorruptDataException("the storage is damaged in " + file + " at byte " + offset + ": " + reason
                + "; restore a backup and open it under a later incarnation, or start with an empty"
                + " directory; the replica then catches up from its peers");
    }

    /** The same for a journal, of which the part before the damage can be kept. */
    static CorruptDataException damagedRecord(Path file, long offset, String reason) {
        return new CorruptDataException(
                "the storage is damaged in " + file + " at byte " + offset + ": " + reason
                        + "; restore a backup and open it under a later incarnation, or keep the records before"
                        + " the damage (crdt repair DIR, or DurableStorage.repair); the replica then catches up from its peers");
    }

    Path file() {
        return file;
    }

    boolean hasFailed() {
        return failed;
    }

    /** Adds a record, which is written later. */
    void append(byte[] content) throws IOException {
        checkUsable();
        add(JournalRecord.encode(content, end, forced));
    }

    private void add(ByteBuffer record) {
        long after = end + record.remaining();
        waiting.add(record);
        end = after;
    }

    /** Says that this is the end, and that nothing was lost. */
    void seal() throws IOException {
        add(JournalRecord.seal(end, forced));
        force();
    }

    /** Returns when the system has all that was appended before, so that it survives the end of the process. */
    void write() throws IOException {
        long wanted = end;
        if (written < wanted) {
            writing.lock();
            try {
                while (written < wanted) {
                    checkUsable();
                    write(Objects.requireNonNull(waiting.poll()));
                }
            } finally {
                writing.unlock();
            }
        }
        checkUsable();
    }

    private void write(ByteBuffer bytes) throws IOException {
        long after = written + bytes.remaining();
        int more = bytes.remaining() < LARGE_BYTES ? ROOM_BYTES : LARGE_BYTES;
        long needed = after < room ? bytes.remaining() : after + more - room;
        boolean done = false;
        try {
            makeRoom(after, more);
            opened.write(bytes, written);
            written = after;
            done = true;
        } catch (IOException failure) {
            throw Failures.ofWriting(file, needed, failure);
        } finally {
            if (!done) {
                failed = true;
                cutOff();
            }
        }
    }

    private void checkUsable() throws IOException {
        if (failed) {
            throw new IOException("an earlier write to " + file + " failed");
        }
    }

    /* Zeros behind the place where a record will end, so that the file never ends within a record that is whole. */
    private void makeRoom(long atLeast, int more) throws IOException {
        if (atLeast >= room) {
            opened.write(ByteBuffer.allocate(more), atLeast);
            room = atLeast + more;
        }
    }

    private void cutOff() {
        try {
            opened.truncate(written);
        } catch (IOException failure) {
            /* the caller is told of the failure that led here; what is left of the record will be found by its checksum */
            room = written;
        }
    }

    /** Returns when all that was appended before survives what it has to. */
    void keep(Durability durability) throws IOException {
        if (durability == Durability.POWER_LOSS) {
            force();
        } else {
            write();
            checkName();
        }
    }

    /** Returns when the file itself survives, and all that was appended before. */
    void forceAll() throws IOException {
        write();
        opened.force();
        force();
    }

    /** Returns when all that was appended before survives. One thread forces for all that have appended until it begins; the others wait for it. */
    void force() throws IOException {
        long wanted = end;
        write();
        if (forced < wanted && isMineToForce(wanted)) {
            long reached = written;
            boolean done = false;
            try {
                opened.checkName();
                opened.force();
                done = true;
            } finally {
                /* after a failure the system may have forgotten what it had to write: trying again would prove nothing */
                endForcing(done, reached);
            }
        }
    }

    /* False if another thread has done it. No monitor is held meanwhile, or a virtual thread would keep its carrier. */
    private boolean isMineToForce(long wanted) throws IOException {
        forcing.lock();
        try {
            while (isForcing && forced < wanted) {
                forcedFurther.awaitUninterruptibly();
            }
            checkUsable();
            if (forced >= wanted) {
                return false;
            }
            isForcing = true;
            return true;
        } finally {
            forcing.unlock();
        }
    }

    private void endForcing(boolean done, long reached) {
        forcing.lock();
        try {
            if (done) {
                forced = reached;
            } else {
                failed = true;
            }
            isForcing = false;
            forcedFurther.signalAll();
        } finally {
            forcing.unlock();
        }
    }

    /** Refuses if the file was deleted. */
    void checkName() throws IOException {
        boolean there = false;
        try {
            opened.checkName();
            there = true;
        } finally {
            failed |= !there;
        }
    }

    /** Behind the last record. */
    long end() {
        return end;
    }

    @Override
    public void close() throws IOException {
        opened.close();
    }
}
