// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.Jobs;

/** Keeps the loaded spaces up to date with the store, and replaces those that are stale. Thread-safe. */
public final class Reader {

    private static final int NAMES_OF_A_QUERY = 1_000;

    private final Store store;
    private final boolean isExclusive;
    private final Cache<String, LoadedSpace> cache;
    private final Writer writer;
    private final Jobs jobs;
    private final DroppedReads droppedReads;

    Reader(Store store, Cache<String, LoadedSpace> cache, Writer writer, Executor readers, Diagnostics diagnostics) {
        this.store = store;
        isExclusive = store.isExclusive();
        this.cache = cache;
        this.writer = writer;
        droppedReads = new DroppedReads(store, readers, diagnostics);
        jobs = new Jobs(
                readers,
                this::refreshAsRequested,
                failure -> diagnostics.failed("changes of other processes cannot be read now", failure));
    }

    /** Refreshes a space soon, if it is loaded. */
    public void request(String space) {
        if (cache.contains(space)) {
            jobs.request(space);
        }
    }

    /** Lets the feed report a space again, because its readers may have copied changes that were dropped. */
    public void reportAgain(String space) {
        droppedReads.add(space);
    }

    /** Takes the hint that a space has a new commit. A load that is under way may have missed it. */
    public void hint(String space, long tag, long author) {
        LoadedSpace loaded = cache.peek(space);
        if (loaded == null || loaded.isStale()) {
            request(space);
        } else if (loaded.head().tag() != tag && loaded.lease().lease.identity() != author) {
            loaded.hinted();
            request(space);
        }
    }

    /** Compares the heads of all loaded spaces, since hints may get lost. An exclusive store loses none, so only reads that have failed are repeated. */
    public void poll() {
        droppedReads.retry();
        List<LoadedSpace> all = cache.values();
        if (isExclusive) {
            all.stream().filter(LoadedSpace::lacksKnownCommits).forEach(each -> request(each.name()));
            return;
        }
        for (int from = 0; from < all.size(); from += NAMES_OF_A_QUERY) {
            Map<String, LoadedSpace> part = new HashMap<>();
            all.subList(from, Math.min(all.size(), from + NAMES_OF_A_QUERY))
                    .forEach(each -> part.put(each.name(), each));
            store.heads(part.keySet()).forEach((space, head) -> {
                LoadedSpace loaded = part.get(space);
                if (loaded != null && (loaded.isStale() || !head.equals(loaded.head()))) {
                    request(space);
                }
            });
        }
    }

    /** Makes sure that the next use of a space sees a head of its log. */
    public void reach(String space, Head head) {
        LoadedSpace loaded = cache.peek(space);
        if (loaded == null || !head.equals(loaded.head())) {
            refresh(space);
        }
    }

    /** Like {@link #reach}, but a log that cannot be read is only reported, so that its space does not keep the caller from the others. */
    public void reachUnlessDamaged(String space, Head head) {
        try {
            reach(space, head);
        } catch (CorruptDataException damaged) {
            request(space); // that read fails too, and logs why
        }
    }

    /** Applies what the store has now, if the space is loaded. */
    public void refresh(String space) {
        boolean isDone = false;
        while (!isDone) {
            LoadedSpace loaded = cache.acquireIfLoaded(space);
            if (loaded == null) {
                return;
            }
            try {
                isDone = refresh(loaded);
            } finally {
                cache.releaseUnused(loaded);
            }
        }
    }

    /* Closing refuses all uses and then waits for the last changes, so a read that these changes wait for must not count as a use. */
    private void refreshAsRequested(String space) {
        LoadedSpace waiting = cache.acquireToFinish(space, LoadedSpace::waitsForRead);
        waiting = waiting == null ? cache.acquireSuccessor(space) : waiting;
        if (waiting != null) {
            try {
                if (refresh(waiting)) {
                    return;
                }
            } finally {
                cache.releaseUnused(waiting);
            }
        }
        refresh(space);
    }

    /* Returns false if the space has to be replaced. */
    private boolean refresh(LoadedSpace loaded) {
        int hints = loaded.hints();
        Head known = loaded.head();
        LogRead read = new LogRead(store, loaded.name(), known.position());
        if (loaded.isStale()) {
            return false;
        } else if (LogRead.hasGoneBack(known, read.head)) {
            writer.verify(loaded.lease(), loaded.name(), known);
        } else if (read.head.generation() != known.generation()) {
            loaded.end(Reason.DELETED);
        } else if (loaded.isUsedByOthers()) { // waiting for a long update must not use up the readers
            ApplicationCode.run(() -> loaded.take(read, hints));
        } else {
            loaded.take(read, hints);
        }
        loaded.afterRead(read);
        return !loaded.isStale();
    }

    /**
     * Lets the feed report the spaces again whose unconfirmed changes were dropped, because a reader of the feed may have copied those changes.
     * Thread-safe.
     */
    private static final class DroppedReads {

        private final Store store;
        private final Set<String> unreported = ConcurrentHashMap.newKeySet();
        private final Jobs jobs;

        DroppedReads(Store store, Executor executor, Diagnostics diagnostics) {
            this.store = store;
            jobs = new Jobs(
                    executor, this::report, failure -> diagnostics.failed("the feed cannot be written now", failure));
        }

        void add(String space) {
            unreported.add(space);
            jobs.request(space);
        }

        /** Repeats the reports that have failed. */
        void retry() {
            unreported.forEach(jobs::request);
        }

        private void report(String space) {
            if (unreported.remove(space)) {
                try {
                    store.reportAgain(space);
                } catch (RuntimeException | Error failure) {
                    unreported.add(space);
                    throw failure;
                }
            }
        }
    }
}
