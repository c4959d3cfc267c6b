// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.spaces.store.StoreException;

/** The right to use a database file. It is a lock on a file beside it, which the system frees when the process ends. */
final class ExclusiveFile implements AutoCloseable {

    /* A process must not open a lock file twice, because closing either descriptor would free the lock. */
    private static final Set<File> HELD = ConcurrentHashMap.newKeySet();

    final File file;
    private final RandomAccessFile lock;

    private ExclusiveFile(File file, RandomAccessFile lock) {
        this.file = file;
        this.lock = lock;
    }

    /** Takes a file without waiting, and creates its directory if necessary. */
    static ExclusiveFile take(File given) {
        try {
            File file = given.getCanonicalFile();
            if (!HELD.add(file)) {
                throw new StoreException(
                        file + " is already open in this process: close it first, or share one AppSpaces", null);
            }
            try {
                return new ExclusiveFile(file, lock(file));
            } catch (IOException | RuntimeException | Error failure) {
                HELD.remove(file);
                throw failure;
            }
        } catch (IOException failure) {
            throw new StoreException("cannot open " + given + ": " + failure, failure);
        }
    }

    private static RandomAccessFile lock(File file) throws IOException {
        File directory = file.getParentFile();
        if (directory == null || file.isDirectory()) {
            throw new IOException("it is a directory");
        }
        boolean unused = directory.mkdirs(); // if that fails, so does the next line
        RandomAccessFile lock = new RandomAccessFile(file + "-lock", "rw");
        boolean isLocked = false;
        try {
            isLocked = lock.getChannel().tryLock() != null;
        } finally {
            if (!isLocked) {
                lock.close();
            }
        }
        if (!isLocked) {
            throw new StoreException(
                    file + " is open in another process: use the spaces in one process of the app", null);
        }
        return lock;
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException failure) {
            throw new StoreException("cannot unlock " + file, failure);
        } finally {
            HELD.remove(file);
        }
    }
}
