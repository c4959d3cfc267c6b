// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.Jobs;

/**
 * Lets the feed report the spaces again whose unconfirmed changes were dropped, because a reader of the feed may have copied those changes.
 * Thread-safe.
 */
final class DroppedReads {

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
