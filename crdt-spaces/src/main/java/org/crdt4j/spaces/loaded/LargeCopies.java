// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.replica.Subscription;

/**
 * Keeps large downloads from being encoded while a large snapshot is made. Each has its space in the heap several times, and the heap that is
 * enough for one may not be enough for both. Downloads that are encoded already are still sent. Thread-safe; no other lock is taken under its
 * monitor.
 */
public final class LargeCopies {

    /* A snapshot has its space in the heap as the log, as a replica, as a state, and once more to check that. */
    private static final int COPIES = 4;

    private final long memory;

    @GuardedBy("this")
    private final List<Runnable> waiting = new ArrayList<>();

    @GuardedBy("this")
    private int downloads;

    @GuardedBy("this")
    private boolean hasSnapshot;

    LargeCopies(long memory) {
        this.memory = memory;
    }

    /**
     * Begins to encode a download, unless a snapshot comes first.
     *
     * @param wake is called after that snapshot; it must only add a task to a queue
     */
    public synchronized boolean tryToBeginDownload(Runnable wake) {
        if (hasSnapshot) {
            waiting.add(wake);
            return false;
        }
        downloads++;
        return true;
    }

    /** Records that a download is encoded, or given up. */
    public synchronized void endDownload() {
        downloads--;
        notifyAll();
    }

    /** Waits until the snapshot of a log with some size may be made, which lasts until the result is closed. One thread makes all snapshots. */
    public Subscription beginSnapshot(long logBytes) {
        if (logBytes <= memory / COPIES) {
            return () -> {};
        }
        awaitDownloads();
        return () -> endSnapshot().forEach(Runnable::run);
    }

    private synchronized void awaitDownloads() {
        hasSnapshot = true;
        try {
            while (downloads > 0) {
                wait();
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized List<Runnable> endSnapshot() {
        hasSnapshot = false;
        List<Runnable> woken = List.copyOf(waiting);
        waiting.clear();
        return woken;
    }
}
