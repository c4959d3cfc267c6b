// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.spaces.threads.SerialQueue;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages of a room until the store has the changes in them, and then sends them in order. No thread waits for that. Thread-safe.
 *
 * <p>A browser must never see an edit of the server that is lost later: the next one would reuse its client ID and clock.
 */
final class Outbox {

    private static final int BYTES_OF_AN_ENTRY = 1_000;

    private record Entry(CompletableFuture<Void> stored, long bytes, Runnable action) {}

    private final long maxBytes;
    private final Runnable failed;
    private final Consumer<Error> errors;
    private volatile boolean hasEntries;

    /* The queue owns the other fields. */
    private final SerialQueue queue = SerialQueue.direct();
    private final Queue<Entry> entries = new ArrayDeque<>(4);
    private long bytes;
    private boolean hasFailed;

    /**
     * Creates an empty outbox.
     *
     * @param failed called if changes or messages are lost, or more than {@code maxBytes} wait; nothing is sent after that
     * @param errors then gets the error, if one was the cause
     */
    Outbox(long maxBytes, Runnable failed, Consumer<Error> errors) {
        this.errors = errors;
        this.maxBytes = maxBytes;
        this.failed = failed;
    }

    void after(CompletableFuture<Void> stored, int size, Runnable action) {
        Entry entry = new Entry(stored, (long) size + BYTES_OF_AN_ENTRY, action);
        boolean wasStored = stored.isDone();
        queue.execute(() -> addAndSend(entry));
        if (!wasStored) {
            var _ = stored.whenComplete((done, failure) -> queue.execute(this::send));
        }
    }

    /** Sends what is stored. A future drops its callbacks if they lack heap, so the timer calls this. */
    void resume() {
        if (hasEntries) {
            queue.execute(this::send);
        }
    }

    private void send() {
        addAndSend(null);
    }

    private void addAndSend(@Nullable Entry entry) {
        try {
            if (entry != null && !hasFailed) {
                entries.add(entry);
                bytes += entry.bytes;
            }
            sendStored();
            hasEntries = !entries.isEmpty();
        } catch (Error error) {
            fail();
            errors.accept(error);
        }
    }

    private void sendStored() {
        while (!entries.isEmpty() && entries.element().stored.isDone()) {
            Entry first = entries.remove();
            bytes -= first.bytes;
            boolean isSent = false;
            try {
                if (!first.stored.isCompletedExceptionally()) {
                    first.action.run();
                    isSent = true;
                }
            } finally {
                if (!isSent) {
                    fail();
                }
            }
        }
        if (bytes > maxBytes) {
            fail();
        }
    }

    private void fail() {
        hasFailed = true;
        entries.clear();
        bytes = 0;
        failed.run();
    }
}
