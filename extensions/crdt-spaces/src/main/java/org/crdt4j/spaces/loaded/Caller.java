// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;
import org.crdt4j.spaces.threads.Waiters;
import org.jspecify.annotations.Nullable;

/** The spaces that a thread is using. Not thread-safe: each thread has its own, while it is within a call. */
public final class Caller {

    private static final ThreadLocal<@Nullable LoadedSpace> INNERMOST = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable Caller> CONFIRMING = new ThreadLocal<>();

    private final Set<LoadedSpace> used = new HashSet<>();
    private int pruneAt = 256;

    private Caller() {}

    /** Runs code on a space, which is loaded if necessary. */
    static <R> R use(Cache<String, LoadedSpace> cache, String space, Function<? super LoadedSpace, ? extends R> code) {
        LoadedSpace outer = INNERMOST.get();
        if (outer != null && outer.isLockedHere()) {
            if (!outer.is(cache, space)) {
                throw refusal(outer, "space '" + space + "' cannot be used");
            }
            return code.apply(outer);
        }
        RankedLock.checkMayTake(Rank.CACHE_ENTRY);
        LoadedSpace loaded = cache.acquire(space);
        INNERMOST.set(loaded);
        try {
            loaded.open();
            return code.apply(loaded);
        } finally {
            INNERMOST.set(outer);
            try {
                loaded.measureIfDue();
                note(loaded);
            } finally {
                cache.release(loaded);
            }
        }
    }

    /** Returns a space that this thread may read without holding it; null if a {@link #use} would check or record anything. */
    public static @Nullable LoadedSpace forShortRead(Cache<String, LoadedSpace> cache, String space) {
        LoadedSpace loaded = INNERMOST.get() == null && CONFIRMING.get() == null ? cache.peekIfJustUsed(space) : null;
        return loaded != null && loaded.isOpened() ? loaded : null;
    }

    /** Whether the calling thread holds the lock of a space. */
    public static boolean isInsideASpace() {
        LoadedSpace outer = INNERMOST.get();
        return outer != null && outer.isLockedHere();
    }

    /** Whether the calling thread is using a space of a cache, as it is while it calls the listeners of its own change. */
    static boolean isUsing(Cache<String, LoadedSpace> cache) {
        LoadedSpace outer = INNERMOST.get();
        return outer != null && outer.is(cache, outer.name());
    }

    /** Refuses what could wait for another thread, if this one holds the lock of a space. */
    public static void checkOutside(String action) {
        LoadedSpace outer = INNERMOST.get();
        if (outer != null && outer.isLockedHere()) {
            throw refusal(outer, action + " is not possible");
        }
    }

    /* Two threads that did this in opposite order would deadlock. It is always refused, so that the first test shows it. */
    private static IllegalStateException refusal(LoadedSpace outer, String what) {
        return new IllegalStateException(
                what + " inside update(...) or read(...) of space '" + outer.name() + "': do it before or after");
    }

    /** Includes a space in the confirmation that this thread is collecting, if any. */
    static void note(LoadedSpace loaded) {
        Caller caller = CONFIRMING.get();
        if (caller != null && caller.used.add(loaded) && caller.used.size() > caller.pruneAt) {
            caller.used.removeIf(
                    each -> each.unconfirmed.isConfirmed()); // they would stay in memory after they are unloaded
            caller.pruneAt = Math.max(caller.pruneAt, 2 * caller.used.size());
        }
    }

    /**
     * Runs code, and returns a future for the changes of all spaces that it used.
     *
     * @param mayBeAside whether changes also count as stored if a client has set them aside as revoked work
     */
    static CompletableFuture<Void> confirm(Runnable code, boolean mayBeAside) {
        checkOutside("confirm");
        Caller outer = CONFIRMING.get();
        Caller mine = new Caller();
        CONFIRMING.set(mine);
        try {
            code.run();
        } finally {
            CONFIRMING.set(outer);
            if (outer != null) {
                outer.used.addAll(mine.used);
            }
        }
        Function<LoadedSpace, CompletableFuture<Void>> confirmation =
                mayBeAside ? LoadedSpace::confirmationInLogOrAside : LoadedSpace::confirmation;
        if (mine.used.size() == 1) {
            return confirmation.apply(mine.used.iterator().next());
        }
        List<CompletableFuture<Void>> parts =
                mine.used.stream().map(confirmation).toList();
        CompletableFuture<Void> all = CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new));
        parts.forEach(part -> Waiters.passCancellation(all, part));
        return all;
    }
}
