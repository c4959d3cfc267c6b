// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One kind of background work by the name of a space. Requests are merged, and one thread at a time works on a name. Thread-safe. */
public final class Jobs {

    /* the names that wait or are worked on, and whether another run is wanted */
    private final Map<String, Boolean> wanted = new ConcurrentHashMap<>();
    private final Executor executor;
    private final Consumer<String> work;
    private final Consumer<Throwable> failed;

    public Jobs(Executor executor, Consumer<String> work, Consumer<Throwable> failed) {
        this.executor = executor;
        this.work = work;
        this.failed = failed;
    }

    public void request(String space) {
        if (wanted.put(space, true) == null) {
            executor.execute(() -> run(space));
        }
    }

    private void run(String space) {
        wanted.put(space, false);
        try {
            work.accept(space);
        } catch (RuntimeException | Error failure) {
            failed.accept(failure);
        }
        if (!wanted.remove(space, false)) {
            executor.execute(() -> run(space));
        }
    }

    public boolean isIdle() {
        return wanted.isEmpty();
    }
}
