// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The storage's own thread. It does what may take long and what no other thread has to wait for: it brings snapshots to the disk. There is none while there is
 * nothing to do.
 */
final class DiskThread {

    private static final long IDLE_SECONDS = 1;

    /** What it does, until nothing is left. */
    interface Work {
        void run() throws IOException;
    }

    private final Work work;
    private final ThreadPoolExecutor thread;
    private final AtomicBoolean isDue = new AtomicBoolean();
    private volatile @Nullable IOException failure;

    DiskThread(Work work) {
        this.work = work;
        thread = new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread made = new Thread(task, "crdt4j-storage");
            made.setDaemon(true);
            return made;
        });
        thread.allowCoreThreadTimeOut(true);
    }

    /** There is something to do. */
    void wake() {
        if (isDue.compareAndSet(false, true)) {
            thread.execute(this::run);
        }
    }

    /** Runs other work, which throws nothing. */
    void execute(Runnable other) {
        thread.execute(other);
    }

    private void run() {
        isDue.set(false);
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

    /** Throws what the thread has met, for a thread that can tell the application. */
    void check() throws IOException {
        IOException thrown = failure;
        if (thrown != null) {
            throw new IOException(thrown.getMessage(), thrown);
        }
    }
}
