// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.hooks.Stability;
import org.crdt4j.hooks.Sweep;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.ReplicaState;
import org.jspecify.annotations.Nullable;

/** Compacts the objects that have changed since a version, a portion at a time. Guarded by the replica's lock. */
final class Pass {

    /** The rows and objects of a portion. */
    static final int PORTION = 1_024;

    /* the change index is asked in one step, so it is used for at most so many events */
    private static final long MAX_INDEXED = 16 * PORTION;

    private final ObjectStore objects;
    private final VersionVector done;
    private final Function<ObjectEntry<?, ?, ?>, Stability> stability;
    private final Function<ObjectEntry<?, ?, ?>, Sweep> begin;
    private final BiConsumer<ObjectEntry<?, ?, ?>, Sweep> end;
    private final Deque<ObjectEntry<?, ?, ?>> queue;

    /* where the walk over all names continues; null if the queue has all that is left */
    private @Nullable String nextName;

    /* the progress within the first object of the queue */
    private @Nullable Sweep sweep;
    private long work;

    /**
     * Starts a pass.
     *
     * @param done the objects whose events this covers are not visited
     * @param stability says what an object may drop
     * @param begin starts the visit of an object
     * @param end gets each object that has been visited
     */
    Pass(
            ReplicaState state,
            VersionVector done,
            Function<ObjectEntry<?, ?, ?>, Stability> stability,
            Function<ObjectEntry<?, ?, ?>, Sweep> begin,
            BiConsumer<ObjectEntry<?, ?, ?>, Sweep> end) {
        this.objects = state.objects();
        this.done = done;
        this.stability = stability;
        this.begin = begin;
        this.end = end;
        long[] events = {0};
        state.version().forEach((origin, event) -> events[0] += event - done.get(origin));
        boolean isFew = events[0] <= MAX_INDEXED;
        queue = isFew ? new ArrayDeque<>(state.history().index().since(done)) : new ArrayDeque<>();
        nextName = isFew ? null : "";
    }

    /** Returns the rows and objects that it has visited. */
    long work() {
        return work;
    }

    boolean isDone() {
        return queue.isEmpty() && nextName == null;
    }

    /** Does one portion. */
    void advance() {
        for (long last = work + PORTION; work < last && !isDone(); ) {
            String name = nextName;
            if (!queue.isEmpty()) {
                visit(queue.removeFirst()); // it stays removed if its type fails
            } else if (name != null) {
                String high = ObjectStore.nameAfter(objects.between(name, "").stream(), PORTION);
                queue.addAll(objects.between(name, high));
                nextName = high.isEmpty() ? null : high;
            }
        }
    }

    private void visit(ObjectEntry<?, ?, ?> entry) {
        work++;
        Sweep paused = sweep;
        sweep = null;
        if ((paused == null && done.covers(entry.clock().vector())) || !objects.contains(entry)) {
            return;
        }
        Sweep progress = paused == null ? begin.apply(entry) : paused;
        long before = progress.work();
        objects.compact(entry, stability.apply(entry).in(progress));
        work += progress.work() - before;
        if (progress.next()) {
            queue.addFirst(entry);
            sweep = progress;
        } else {
            end.accept(entry, progress);
        }
    }
}
