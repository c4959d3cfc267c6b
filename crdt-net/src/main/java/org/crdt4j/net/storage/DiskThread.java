// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The background thread that writes snapshots, so that writers do not wait for them. It stops when it is idle. */
final class DiskThread {

    private static final long IDLE_SECONDS = 1;

    /** The task; runs until no work is left. */
    interface Work {
        void run() throws IOException;
    }

    private final Work work;
    private final ThreadPoolExecutor thread;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile @Nullable IOException failure;

    DiskThread(Work work) {
        this.work = work;
        thread = new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread created = new Thread(task, "crdt4j-storage");
            created.setDaemon(true);
            return created;
        });
        thread.allowCoreThreadTimeOut(true);
    }

    /** Schedules the task, unless it is already scheduled. */
    void wake() {
        if (isScheduled.compareAndSet(false, true)) {
            execute(this::run);
        }
    }

    /** Runs another task, which must not throw. The monitor keeps a virtual thread on its carrier while it waits for the pool's locks. */
    synchronized void execute(Runnable other) {
        thread.execute(other);
    }

    private void run() {
        isScheduled.set(false);
        try {
            if (failure == null) {
                work.run();
            }
        } catch (IOException thrown) {
            failure = thrown;
        } catch (RuntimeException | Error thrown) {
            failure = new IOException(thrown);
        }
    }

    /** Rethrows a failure of the task in a thread that can report it to the application. */
    void check() throws IOException {
        IOException thrown = failure;
        if (thrown != null) {
            throw new IOException(thrown.getMessage(), thrown);
        }
    }
}
