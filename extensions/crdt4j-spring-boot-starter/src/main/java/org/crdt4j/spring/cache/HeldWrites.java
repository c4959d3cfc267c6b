// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.crdt4j.replica.Replica;

/**
 * Keeps the writes of the caches out of an empty storage while its node waits for the data. After a restart, the node would take any stored
 * change for the data of its cluster, and be ready. Thread-safe.
 *
 * <p>A node has no event for getting the data, so this class polls while it holds something. It never calls the replica under its own lock,
 * because a caller may hold the lock of the replica.
 */
final class HeldWrites {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, ForkJoinPool.commonPool());

    private final Replica replica;
    private final BooleanSupplier hasData;
    private final BiConsumer<String, Set<Integer>> writer;
    private final Map<String, Set<Integer>> groupsByCache = new HashMap<>();
    private volatile boolean isOver;

    /** When the wait is over, the writer gets each cache that was held, with its invalidated groups. */
    HeldWrites(Replica replica, BooleanSupplier hasData, BiConsumer<String, Set<Integer>> writer) {
        this.replica = replica;
        this.hasData = hasData;
        this.writer = writer;
        isOver = hasData.getAsBoolean() || replica.succession().isEphemeral();
    }

    /** Keeps the name of a cache and its invalidated groups for later, or returns false if the caller may write them now. */
    boolean hold(String cache, Set<Integer> groups) {
        if (mayWrite()) {
            return false;
        }
        synchronized (groupsByCache) {
            if (groupsByCache.isEmpty()) {
                LATER.execute(this::poll);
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

    private void poll() {
        try {
            if (mayWrite()) {
                takeAll().forEach(writer);
            } else if (replica.isOpen()) {
                LATER.execute(this::poll);
            }
        } catch (RuntimeException refusal) {
            LOGGER.log(
                    replica.isOpen() ? Level.WARNING : Level.DEBUG,
                    "the evictions that have waited for the data of the node cannot be sent; other instances may serve old"
                            + " values until crdt4j.cache.time-to-live has passed, unless you clear the caches",
                    refusal);
        }
    }

    private Map<String, Set<Integer>> takeAll() {
        synchronized (groupsByCache) {
            Map<String, Set<Integer>> all = Map.copyOf(groupsByCache);
            groupsByCache.clear();
            return all;
        }
    }
}
