// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.crdt4j.threads.Resumable;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.Workers;

/** One kind of background work by the name of a space. Requests are merged, and one thread at a time works on a name. Thread-safe. */
public final class Jobs {

    /* The monitor has no rank: any thread may take it, and nothing is called under it. A job is kept while it waits or runs. */
    @GuardedBy("this")
    private final Map<String, Job> byName = new HashMap<>();

    private final Executor executor;
    private final Consumer<String> work;
    private final Consumer<Throwable> failed;

    /** Creates the jobs. A run that fails is not repeated. */
    public Jobs(Executor executor, Consumer<String> work, Consumer<Throwable> failed) {
        this.executor = executor;
        this.work = work;
        this.failed = failed;
    }

    /** Ensures that the work for a space is done by a run that begins after this call. If it lacks heap, it throws and changes nothing. */
    public void request(String space) {
        Job job;
        synchronized (this) {
            job = byName.get(space);
            if (job != null) {
                job.isWanted = true;
                return;
            }
            job = new Job(space);
            try {
                byName.put(space, job);
            } catch (Error noHeap) { // a map grows after it has taken the entry
                byName.remove(space);
                throw noHeap;
            }
        }
        job.handOver.run();
    }

    public synchronized boolean isIdle() {
        return byName.isEmpty();
    }

    private final class Job implements Resumable {

        final String space;
        final Retry handOver = new Retry(() -> executor.execute(this));

        /* whether a request has come since the last run began; it is used under the monitor */
        boolean isWanted;

        Job(String space) {
            this.space = space;
        }

        @Override
        public void run() {
            synchronized (Jobs.this) {
                isWanted = false;
            }
            try {
                work.accept(space);
            } catch (Throwable failure) {
                tell(failure);
            }
            end();
        }

        @Override
        public void failed(Throwable failure) {
            tell(failure);
            end();
        }

        private void end() {
            if (goesOn()) {
                handOver.run();
            }
        }

        private void tell(Throwable failure) {
            try {
                failed.accept(failure);
            } catch (Throwable untold) {
                Workers.nearest(executor).taskFailed(untold, true);
            }
        }

        private boolean goesOn() {
            synchronized (Jobs.this) {
                if (!isWanted) {
                    byName.remove(space);
                }
                return isWanted;
            }
        }
    }
}
