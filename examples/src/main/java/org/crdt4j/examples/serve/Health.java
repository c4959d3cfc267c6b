// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Sampler;

/** Tells whether the server can store edits. It asks the database, because an idle server would notice an outage only much later. Thread-safe. */
final class Health {

    private static final long PATIENCE_SECONDS = 2;

    private final Spaces spaces;

    /* Callers share a query that is running, so they cannot fill the pool while the database hangs. */
    private CompletableFuture<?> query = CompletableFuture.completedFuture(null);

    /* It runs as long as the process. */
    private final Sampler<Boolean> answers;

    Health(Spaces spaces) {
        this.spaces = spaces;
        answers = new Sampler<>(() -> spaces.list("", "", 1).isEmpty()).start();
    }

    /** Returns what is known without waiting for the database. */
    boolean wasUp() {
        return spaces.stats().isStoring() && answers.sample().isCurrent();
    }

    boolean isUp() {
        return spaces.stats().isStoring()
                && query().handle((names, failure) -> failure == null)
                        .completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    private synchronized CompletableFuture<?> query() {
        if (query.isDone()) {
            query = CompletableFuture.supplyAsync(() -> spaces.list("", "", 1), task -> {
                Thread thread = new Thread(task, "crdt-health");
                thread.setDaemon(true);
                thread.start();
            });
        }
        return query;
    }
}
