// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Shows which leases on a file of SQLite belong to running processes: each locks one byte of a file beside it, and the system unlocks that
 * when the process ends. So a program that was killed gets its replica ID back at once. A wrong answer fences a process, but loses nothing
 * that was confirmed.
 *
 * <p>The bytes after those of the leases show who has spaces open. A device locks all of them, and any other program a random one.
 */
final class LeaseLocks {

    private static final long FIRST_OF_PROGRAMS = 1L << 62;
    private static final long BYTES_OF_PROGRAMS = 1L << 61;

    /* An app that restarts itself overlaps with its successor, and a system may take a moment to free the locks of a killed one. */
    private static final Duration OVERLAP = Duration.ofSeconds(2);

    /** One channel for each file in this process, because closing any would drop the locks of all. It guards all instances. */
    private static final Map<Path, Shared> OPEN = new HashMap<>();

    private static final class Shared {
        final FileChannel channel;
        final Set<LeaseLocks> users = new HashSet<>();

        Shared(FileChannel channel) {
            this.channel = channel;
        }
    }

    private final String database;
    private final Path file;

    @GuardedBy("OPEN")
    private final Map<Long, FileLock> held = new HashMap<>();

    @GuardedBy("OPEN")
    private final Set<FileLock> reserved = new HashSet<>();

    @GuardedBy("OPEN")
    private boolean closed;

    LeaseLocks(String database) {
        this.database = database;
        file = Path.of(database + "-leases");
    }

    void lock(long holderToken) {
        synchronized (OPEN) {
            FileLock lock = tryLock(holderToken);
            if (lock != null) {
                held.put(holderToken, lock);
            }
        }
    }

    void unlock(long holderToken) {
        synchronized (OPEN) {
            release(held.remove(holderToken));
        }
    }

    boolean isFree(long holderToken) {
        synchronized (OPEN) {
            FileLock lock = tryLock(holderToken);
            release(lock);
            return lock != null;
        }
    }

    /** See {@link Store#reserve}. If there are no locks here, it refuses nothing. */
    Store.Subscription reserve(boolean isDevice) {
        long first = FIRST_OF_PROGRAMS + (isDevice ? 0 : JdbcLease.RANDOM.nextLong(BYTES_OF_PROGRAMS));
        long start = System.nanoTime();
        try {
            do {
                synchronized (OPEN) {
                    FileLock lock = channel().tryLock(first, isDevice ? BYTES_OF_PROGRAMS : 1, false);
                    if (lock != null) {
                        reserved.add(lock);
                        return () -> endReservation(lock);
                    }
                }
                LockSupport.parkNanos(10_000_000);
            } while (System.nanoTime() - start < OVERLAP.toNanos());
            throw inUse("in another process");
        } catch (OverlappingFileLockException heldInThisProcess) {
            throw inUse("in this process");
        } catch (IOException failure) {
            Listeners.LOG.log(Level.DEBUG, "cannot lock " + file, failure);
            return () -> {};
        }
    }

    private StoreException inUse(String where) {
        return new StoreException(
                database + " is already open " + where + ", and only one program can use the file of a device: close"
                        + " the other spaces first, share them, or give each program a file of its own",
                null);
    }

    private void endReservation(FileLock lock) {
        synchronized (OPEN) {
            if (reserved.remove(lock)) {
                release(lock);
            }
        }
    }

    void close() {
        synchronized (OPEN) {
            closed = true;
            held.values().forEach(this::release);
            held.clear();
            reserved.forEach(this::release);
            reserved.clear();
            Shared shared = OPEN.get(file);
            if (shared != null && shared.users.remove(this) && shared.users.isEmpty()) {
                OPEN.remove(file);
                release(shared.channel);
            }
        }
    }

    /** Returns null if the byte is locked, or if there are no locks here; leases then only expire. */
    @GuardedBy("OPEN")
    private @Nullable FileLock tryLock(long holderToken) {
        try {
            return channel().tryLock(holderToken >>> 2, 1, false);
        } catch (OverlappingFileLockException heldInThisProcess) {
            return null;
        } catch (IOException failure) {
            Listeners.LOG.log(Level.DEBUG, "cannot lock " + file, failure);
            return null;
        }
    }

    @GuardedBy("OPEN")
    private FileChannel channel() throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        Shared shared = OPEN.get(file);
        if (shared == null) {
            shared = new Shared(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
            OPEN.put(file, shared);
        }
        shared.users.add(this);
        return shared.channel;
    }

    private void release(@Nullable AutoCloseable resource) {
        try {
            if (resource != null) {
                resource.close();
            }
        } catch (Exception failure) {
            Listeners.LOG.log(Level.DEBUG, "cannot unlock " + file, failure);
        }
    }
}
