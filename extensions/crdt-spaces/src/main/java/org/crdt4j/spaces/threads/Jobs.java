// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One kind of background work by the name of a space. Requests are merged, and one thread at a time works on a name. Thread-safe. */
public final class Jobs {

    /** The queue of a name. It is kept while it has runs that wait or are under way. */
    private record Pending(SerialQueue queue, int runs) {}

    private final Map<String, Pending> byName = new ConcurrentHashMap<>();

    /* the names with a run that has not begun yet */
    private final Set<String> waiting = ConcurrentHashMap.newKeySet();

    private final Executor executor;
    private final Consumer<String> work;
    private final Consumer<Throwable> failed;

    public Jobs(Executor executor, Consumer<String> work, Consumer<Throwable> failed) {
        this.executor = executor;
        this.work = work;
        this.failed = failed;
    }

    /** Ensures that the work for a space is done by a run that begins after this call. */
    public void request(String space) {
        if (waiting.add(space)) {
            Pending pending = byName.compute(
                    space,
                    (name, before) -> before == null
                            ? new Pending(SerialQueue.on(executor), 1)
                            : new Pending(before.queue, before.runs + 1));
            pending.queue.execute(() -> run(space));
        }
    }

    private void run(String space) {
        waiting.remove(space);
        try {
            work.accept(space);
        } catch (Throwable failure) {
            failed.accept(failure);
        } finally {
            byName.computeIfPresent(
                    space, (name, before) -> before.runs == 1 ? null : new Pending(before.queue, before.runs - 1));
        }
    }

    public boolean isIdle() {
        return waiting.isEmpty() && byName.isEmpty();
    }
}
