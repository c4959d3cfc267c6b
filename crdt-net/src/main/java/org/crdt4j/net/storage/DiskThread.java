// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.platform.Logger;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * The background thread that writes snapshots, so that writers do not wait for them. It stops when it is idle. While it cannot be started,
 * the journal keeps all changes, and writers that get far ahead of the snapshot write it themselves.
 */
final class DiskThread {

    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final String WRITING = "writing a snapshot";

    /** The task; runs until no work is left. */
    interface Work {
        void run() throws IOException;
    }

    private final Work work;
    private final Runnable task = this::run;
    private final ThreadFailure incidents =
            new ThreadFailure(Logger.named("org.crdt4j.net"), "the storage", "Open the replica again");
    private final Workers thread = Workers.onDemand("crdt4j-storage", 1, incidents, IDLE, null);
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile @Nullable Throwable failure;

    DiskThread(Work work) {
        this.work = work;
    }

    /** Schedules the task, unless it is already scheduled. Without heap, the next {@link #check} does that. */
    void wake() {
        if (isScheduled.compareAndSet(false, true)) {
            try {
                thread.execute(task);
            } catch (OutOfMemoryError shortage) {
                isScheduled.set(false);
                postpone(shortage);
            }
        }
    }

    /** Notes that the task has left work undone, which the next {@link #check} schedules again. */
    void postpone(OutOfMemoryError shortage) {
        incidents.survived(WRITING, shortage);
    }

    /** Runs another task, which must not throw. */
    void execute(Runnable other) {
        thread.execute(() -> Shortage.outlast(other));
    }

    private void run() {
        isScheduled.set(false);
        try {
            if (failure == null) {
                work.run();
            }
        } catch (IOException | RuntimeException | Error thrown) {
            failure = thrown;
        }
    }

    /** Rethrows a failure of the task in a thread that can report it to the application, and resumes work that a shortage has delayed. */
    void check() throws IOException {
        Throwable thrown = failure;
        if (thrown != null) {
            throw new IOException(thrown instanceof IOException ? thrown.getMessage() : thrown.toString(), thrown);
        }
        if (incidents.takeIncident()) {
            wake();
        }
        thread.resume();
    }
}
