// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Real files, at whose calls a test can hold a thread. Forcing does not wait for the device. */
final class HoldingDisk implements Disk {

    private final List<Hold> holds = new CopyOnWriteArrayList<>();
    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();
    private final AtomicInteger snapshots = new AtomicInteger();
    private volatile Thread renaming;

    /** Stops one thread before one call, until it is released. */
    final class Hold {

        private final Predicate<Thread> concerns;
        private final AtomicInteger callsLeft;
        private final Semaphore released = new Semaphore(0);
        private volatile Thread held;

        private Hold(Predicate<Thread> concerns, int call) {
            this.concerns = concerns;
            callsLeft = new AtomicInteger(call);
        }

        boolean isReached() {
            return held != null;
        }

        void release() {
            holds.remove(this);
            released.release();
        }

        /** Returns whether a thread waits for a lock of the held one, or for the force of a journal. */
        boolean blocks(Thread other) {
            Thread holder = held;
            return holder != null && other != holder && waitsFor(other, holder);
        }

        boolean blocksOthers() {
            return callers.stream().anyMatch(this::blocks);
        }

        private void pass() {
            if (concerns.test(Thread.currentThread()) && callsLeft.getAndDecrement() == 0) {
                held = Thread.currentThread();
                released.acquireUninterruptibly();
            }
        }
    }

    /** Holds the thread that makes a certain call, counted from 0 among the further calls of some threads. */
    Hold hold(Predicate<Thread> threads, int call) {
        Hold hold = new Hold(threads, call);
        holds.add(hold);
        return hold;
    }

    /** Holds the thread that is about to rename the next file. */
    Hold holdRename() {
        renaming = null;
        return hold(thread -> thread == renaming, 0);
    }

    /** Returns how many snapshots were begun. */
    int snapshots() {
        return snapshots.get();
    }

    /** Counts a thread among the users of the disk before its first call. */
    void expect(Thread thread) {
        callers.add(thread);
    }

    private static boolean waitsFor(Thread thread, Thread holder) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId(), 16);
        return info != null
                && (info.getLockOwnerId() == holder.threadId()
                        || Arrays.stream(info.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("awaitBriefly")));
    }

    private void pass() {
        callers.add(Thread.currentThread());
        holds.forEach(Hold::pass);
    }

    @Override
    public OpenFile open(Path file) throws IOException {
        if (file.equals(new Directory(file.getParent()).temporarySnapshot())) {
            snapshots.incrementAndGet();
        }
        pass();
        return new HoldingFile(Disk.super.open(file));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        renaming = Thread.currentThread();
        pass();
        Disk.super.rename(from, to);
    }

    @Override
    public OpenDirectory openDirectory(Path directory) {
        return this::pass;
    }

    private final class HoldingFile implements OpenFile {

        private final OpenFile file;

        HoldingFile(OpenFile file) {
            this.file = file;
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            pass();
            file.write(bytes, at);
        }

        @Override
        public void read(ByteBuffer into, long at) throws IOException {
            file.read(into, at);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            pass();
            file.truncate(size);
        }

        @Override
        public void force() throws IOException {
            pass();
            file.size(); // fails like a real force if the file is closed
        }

        @Override
        public void checkExists() throws IOException {
            pass();
            file.checkExists();
        }

        @Override
        public void close() throws IOException {
            pass();
            file.close();
        }
    }
}
