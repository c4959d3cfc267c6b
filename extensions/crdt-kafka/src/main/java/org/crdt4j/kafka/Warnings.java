// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Logs each kind of problem of an instance or a reader at most once a minute, so that a frequent kind hides no other. Thread-safe. */
final class Warnings {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier ticker;
    private final Map<String, Long> loggedAt = new HashMap<>();

    Warnings(LongSupplier ticker) {
        this.ticker = ticker;
    }

    /**
     * Logs a warning, unless one of its kind was logged in the last minute.
     *
     * @param kind a constant that names the kind of problem, and is not logged
     * @param failure the cause, if there is one. Each class of causes makes a kind of its own
     */
    void warn(String kind, String message, @Nullable Throwable failure) {
        if (isDue(failure == null ? kind : kind + " " + failure.getClass().getName())) {
            LOGGER.log(Level.WARNING, message, failure);
        }
    }

    private synchronized boolean isDue(String kind) {
        long now = ticker.getAsLong();
        Long last = loggedAt.get(kind);
        if (last != null && now - last < PAUSE_NANOS) {
            return false;
        }
        loggedAt.put(kind, now);
        return true;
    }
}
