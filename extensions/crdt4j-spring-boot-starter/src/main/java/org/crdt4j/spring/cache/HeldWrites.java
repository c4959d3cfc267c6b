// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.crdt4j.replica.Replica;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the writes of the caches out of an empty storage while its node waits for the data. After a restart, the node would take any stored
 * change for the data of its cluster, and be ready. Thread-safe.
 *
 * <p>A node has no event for getting the data, so this class polls while it holds something. It never calls the replica under its own lock,
 * because a caller may hold the lock of the replica.
 */
final class HeldWrites {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final long END = -1;

    private final Replica replica;
    private final BooleanSupplier hasData;
    private final Workers threads;
    private final BiConsumer<String, Set<Integer>> writer;
    private final Map<String, Set<Integer>> groupsByCache = new HashMap<>();
    private volatile boolean isOver;

    /* guarded by groupsByCache */
    private boolean isPolling;

    /** When the wait is over, the writer gets each cache that was held, with its invalidated groups. */
    HeldWrites(Replica replica, BooleanSupplier hasData, Workers threads, BiConsumer<String, Set<Integer>> writer) {
        this.replica = replica;
        this.hasData = hasData;
        this.threads = threads;
        this.writer = writer;
        isOver = hasData.getAsBoolean() || replica.parts().succession().isEphemeral();
    }

    /** Keeps the name of a cache and its invalidated groups for later, or returns false if the caller may write them now. */
    boolean hold(String cache, Set<Integer> groups) {
        if (mayWrite()) {
            return false;
        }
        synchronized (groupsByCache) {
            if (!isPolling) {
                threads.repeatPaced("sending the evictions that have waited", PAUSE, PAUSE, this::poll);
                isPolling = true;
            }
            groupsByCache.computeIfAbsent(cache, absent -> new HashSet<>()).addAll(groups);
        }
        return true;
    }

    private boolean mayWrite() {
        if (!isOver && (hasData.getAsBoolean() || !replica.version().isEmpty())) {
            isOver = true;
        }
        return isOver;
    }

    /* Returns the nanoseconds until the next round. After an error, that round finds all that has not been written. */
    private long poll() {
        if (replica.parts().isOpen() && !mayWrite()) {
            return PAUSE.toNanos();
        }
        for (Map.Entry<String, Set<Integer>> held = nextOrEnd(); held != null; held = nextOrEnd()) {
            write(held.getKey(), held.getValue());
            synchronized (groupsByCache) {
                groupsByCache.remove(held.getKey(), held.getValue()); // unless a caller has just added a group
            }
        }
        return END;
    }

    private Map.@Nullable Entry<String, Set<Integer>> nextOrEnd() {
        synchronized (groupsByCache) {
            if (groupsByCache.isEmpty()) {
                isPolling = false;
                return null;
            }
            Map.Entry<String, Set<Integer>> any =
                    groupsByCache.entrySet().iterator().next();
            return Map.entry(any.getKey(), Set.copyOf(any.getValue()));
        }
    }

    private void write(String cache, Set<Integer> groups) {
        try {
            writer.accept(cache, groups);
        } catch (RuntimeException refusal) {
            if (Shortage.isCauseOf(refusal)
                    && replica.parts().isOpen()
                    && replica.storageFailure().isEmpty()) {
                throw refusal;
            }
            LOGGER.log(
                    replica.parts().isOpen() ? Level.WARNING : Level.DEBUG,
                    "the evictions of the cache " + cache
                            + " that have waited for the initial sync of the node cannot be sent; other"
                            + " instances may serve old values until crdt4j.cache.time-to-live has passed, unless you clear that cache",
                    refusal);
        }
    }
}
