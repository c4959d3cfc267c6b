// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.net.threads.Supervisor;
import org.crdt4j.net.threads.TaskQueue;
import org.crdt4j.net.threads.Threads;
import org.jspecify.annotations.Nullable;

/**
 * The background thread that writes snapshots, so that writers do not wait for them. It stops when it is idle. While it cannot be started,
 * the journal keeps all changes, and writers that get far ahead of the snapshot write it themselves.
 */
final class DiskThread {

    private static final long IDLE_MILLIS = 1_000;
    private static final String WRITING = "writing a snapshot";

    /** The task; runs until no work is left. */
    interface Work {
        void run() throws IOException;
    }

    private final Work work;
    private final Runnable task = this::run;
    private final Supervisor supervisor = new Supervisor(Threads.named("crdt4j-storage"), () -> {});
    private final TaskQueue thread = supervisor.serialQueue(WRITING, IDLE_MILLIS);
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile boolean isDelayLogged;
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
        supervisor.caught(WRITING, shortage);
    }

    /** Runs another task, which must not throw. */
    void execute(Runnable other) {
        thread.execute(other);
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
        if (supervisor.takeIncident()) {
            resume();
        }
    }

    private void resume() {
        try {
            wake();
            supervisor.retryStarts();
            if (!isDelayLogged) {
                System.getLogger("org.crdt4j.net")
                        .log(
                                Level.WARNING,
                                "a snapshot is delayed, because the process was short of heap or threads. The journal keeps all"
                                        + " changes. If this recurs, raise the limit of the heap or of the threads");
                isDelayLogged = true;
            }
        } catch (OutOfMemoryError shortage) {
            postpone(shortage);
        }
    }
}
