// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a room has to say until the store has the changes in it, and then says it in order. No thread waits for that. Thread-safe.
 *
 * <p>A browser must never see an edit of the server that is lost later: the next one would reuse its client ID and clock.
 */
final class Outbox {

    private static final int BYTES_OF_AN_ENTRY = 1_000;

    private record Entry(CompletableFuture<Void> stored, long bytes, Runnable action) {}

    private final long maxBytes;
    private final Runnable failed;

    /* guarded by this */
    private final Queue<Entry> entries = new ArrayDeque<>(4);
    private long bytes;
    private boolean isDraining;
    private boolean hasFailed;

    /** @param failed called if changes are lost, or more than {@code maxBytes} wait; nothing is said after that */
    Outbox(long maxBytes, Runnable failed) {
        this.maxBytes = maxBytes;
        this.failed = failed;
    }

    void after(CompletableFuture<Void> stored, int size, Runnable action) {
        synchronized (this) {
            if (hasFailed) {
                return;
            }
            Entry entry = new Entry(stored, (long) size + BYTES_OF_AN_ENTRY, action);
            entries.add(entry);
            bytes += entry.bytes;
        }
        if (!stored.isDone()) {
            var unused = stored.whenComplete((done, failure) -> drain());
        }
        drain();
    }

    private void drain() {
        synchronized (this) {
            if (isDraining || hasFailed) {
                return;
            }
            isDraining = true;
        }
        for (Runnable next = next(); next != null; next = next()) {
            boolean isDone = false;
            try {
                next.run();
                isDone = true;
            } finally {
                if (!isDone) {
                    fail().run();
                }
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        Entry first = entries.peek();
        if (first != null && first.stored.isDone()) {
            entries.remove();
            bytes -= first.bytes;
            return first.stored.isCompletedExceptionally() ? fail() : first.action;
        } else if (bytes > maxBytes) {
            return fail();
        }
        isDraining = false;
        return null;
    }

    private synchronized Runnable fail() {
        hasFailed = true;
        entries.clear();
        bytes = 0;
        return failed;
    }
}
