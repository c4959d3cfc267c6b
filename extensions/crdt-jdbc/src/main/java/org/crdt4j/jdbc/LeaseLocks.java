// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shows which leases on a file of SQLite belong to running processes: each locks one byte of a file beside it, and the system unlocks that
 * when the process ends. So a program that was killed gets its identity back at once. A wrong answer fences a process, but loses nothing
 * that was confirmed.
 */
final class LeaseLocks {

    /** One channel for each file in this process, because closing any would drop the locks of all. It guards all instances. */
    private static final Map<Path, Shared> OPEN = new HashMap<>();

    private static final class Shared {
        final FileChannel channel;
        final Set<LeaseLocks> users = new HashSet<>();

        Shared(FileChannel channel) {
            this.channel = channel;
        }
    }

    private final Path file;

    @GuardedBy("OPEN")
    private final Map<Long, FileLock> held = new HashMap<>();

    @GuardedBy("OPEN")
    private boolean closed;

    LeaseLocks(Path file) {
        this.file = file;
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

    void close() {
        synchronized (OPEN) {
            closed = true;
            held.values().forEach(this::release);
            held.clear();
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
        if (closed) {
            return null;
        }
        try {
            Shared shared = OPEN.get(file);
            if (shared == null) {
                shared = new Shared(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
                OPEN.put(file, shared);
            }
            shared.users.add(this);
            return shared.channel.tryLock(holderToken >>> 2, 1, false);
        } catch (OverlappingFileLockException heldInThisProcess) {
            return null;
        } catch (IOException failure) {
            Listeners.LOG.log(Level.DEBUG, "cannot lock " + file, failure);
            return null;
        }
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
