// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Stability;
import org.crdt4j.crdt.Sweep;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.ReplicaState;
import org.jspecify.annotations.Nullable;

/** Goes over the objects that may have something to drop, a portion at a time. Guarded by the replica's lock. */
final class Passes {

    /* An object is visited until two passes have found all its events stable: a type may note in one what it drops in the next. */

    /** The rows and objects of a portion. */
    static final int PORTION = 1_024;

    /* the change index is asked in one step, so it is used for at most so many events */
    private static final long MAX_INDEXED = 16 * PORTION;

    /* the dots that an object could not drop yet, and its events at that time */
    private record Unsettled(Set<Dot> dots, VersionVector clock) {}

    private final ReplicaState state;
    private final ObjectStore objects;
    private final Watermarks watermarks;
    private final Map<ObjectEntry<?, ?, ?>, Unsettled> unsettled = new HashMap<>();

    /* Removals keep an empty object from being dropped. So few of those stay, and short-lived objects do not displace the others. */
    private final LatestRemovals removals = new LatestRemovals(256, this::visitAgain);
    private final LatestRemovals removalsOfEmpty = new LatestRemovals(16, this::visitAgain);
    private final ResetCounts counts;

    /* the objects in the queue that have something to drop although they have not changed */
    private final Set<ObjectEntry<?, ?, ?>> released = new HashSet<>();

    /* the objects whose events this covers need no visit */
    private VersionVector done = VersionVector.empty();
    private VersionVector doneOnce = VersionVector.empty();

    private @Nullable Horizon horizon;
    private @Nullable Object marks;
    private boolean isRepeated;
    private int groupsKept;

    /* the pass in progress */
    private @Nullable Stability stability;
    private Deque<ObjectEntry<?, ?, ?>> queue = new ArrayDeque<>(0);
    private @Nullable String nextName;
    private @Nullable Sweep sweep;
    private AtomicEvents.@Nullable Thinning groups;
    private long work;

    Passes(ReplicaState state, Watermarks watermarks, Members members) {
        this.counts = new ResetCounts(state.received(), members, this::visitAgain);
        this.state = state;
        this.objects = state.objects();
        this.watermarks = watermarks;
    }

    boolean isRunning() {
        return stability != null;
    }

    /** Returns the rows and objects that the latest pass has visited. */
    long work() {
        return work;
    }

    /** Starts a pass, unless it could drop nothing that the earlier ones have left; returns whether it did. */
    boolean start(Horizon next, long now) {
        if (counts.review(now)) {
            done = VersionVector.empty();
            doneOnce = VersionVector.empty();
            horizon = null;
        }
        if (!watermarks.current().equals(marks)) {
            marks = watermarks.current();
            done = VersionVector.empty();
            horizon = null;
        }
        boolean isSame = next.equals(horizon);
        if ((isSame && isRepeated) || next.seenByActive().isEmpty()) {
            return false;
        }
        if (horizon != null && !horizon.areAllCurrent() && next.areAllCurrent()) {
            done = VersionVector.empty();
        }
        isRepeated = isSame;
        horizon = next;
        stability = next.stability();
        work = 0;
        objects.fingerprints().ofVisible(); // finds out which objects are empty
        removals.retain(entry -> objects.contains(entry) && entry.isVisible());
        removalsOfEmpty.retain(entry -> objects.contains(entry) && !entry.isVisible());
        long[] events = {0};
        state.version().forEach((origin, event) -> events[0] += event - done.get(origin));
        boolean isFew = events[0] <= MAX_INDEXED;
        queue = isFew ? new ArrayDeque<>(state.history().index().since(done)) : new ArrayDeque<>();
        nextName = isFew ? null : "";
        return true;
    }

    /** Does one portion of the pass in progress. */
    void advance() {
        Stability present = stability;
        long end = work + PORTION;
        while (present != null && stability != null && work < end) {
            String name = nextName;
            if (!queue.isEmpty()) {
                visit(queue.getFirst(), present);
            } else if (name != null) {
                String high = ObjectStore.nameAfter(objects.between(name, "").stream(), PORTION);
                queue.addAll(objects.between(name, high));
                nextName = high.isEmpty() ? null : high;
            } else if (!thinGroups(present)) {
                finish(present);
            }
        }
    }

    private void visit(ObjectEntry<?, ?, ?> entry, Stability present) {
        work++;
        Sweep progress = sweep;
        sweep = null;
        queue.removeFirst(); // stays removed if the type fails
        boolean isDue = progress != null
                || released.remove(entry)
                || !done.covers(entry.clock().vector());
        if (!isDue || !objects.contains(entry)) {
            return;
        }
        if (progress == null) {
            progress = begin(entry, present);
        }
        long before = progress.work();
        objects.compact(entry, watermarks.of(entry, present).in(progress));
        work += progress.work() - before;
        if (progress.next()) {
            queue.addFirst(entry);
            sweep = progress;
        } else if (!progress.unsettled().isEmpty()) {
            unsettled.put(
                    entry, new Unsettled(progress.unsettled(), entry.clock().vector()));
        }
    }

    private void visitAgain(ObjectEntry<?, ?, ?> entry) {
        if (released.add(entry)) {
            queue.addLast(entry);
        }
    }

    private Sweep.Reserve reserveOf(ObjectEntry<?, ?, ?> entry) {
        return new Sweep.Reserve() {
            @Override
            public boolean keepsRemoval(HybridTimestamp time, Dot dot) {
                return !(entry.crdt() instanceof ExpiringMap<?, ?>)
                        && (entry.isVisible() ? removals : removalsOfEmpty).keeps(entry, time, dot);
            }

            @Override
            public boolean keepsCount(ReplicaId origin, long birth) {
                return counts.keeps(entry, origin, birth);
            }
        };
    }

    private Sweep begin(ObjectEntry<?, ?, ?> entry, Stability present) {
        Unsettled earlier = unsettled.get(entry);
        if (earlier != null && !present.seenByActive().covers(earlier.clock)) {
            return new Sweep(PORTION, Set.of(), false, reserveOf(entry));
        }
        unsettled.remove(entry);
        return new Sweep(PORTION, earlier == null ? Set.of() : earlier.dots, true, reserveOf(entry));
    }

    /* returns false when there is nothing more to do */
    private boolean thinGroups(Stability present) {
        AtomicEvents atomic = state.history().atomic();
        AtomicEvents.Thinning thinning = groups;
        if (thinning == null) {
            if (atomic.isEmpty() || (atomic.all().size() == groupsKept && !isRepeated)) {
                return false;
            }
            thinning = atomic.thinning(present.seenByAll(), objects::hasEntry);
        }
        work += thinning.advance(PORTION);
        groups = thinning.isDone() ? null : thinning;
        groupsKept = atomic.all().size();
        return groups != null;
    }

    private void finish(Stability present) {
        stability = null;
        queue = new ArrayDeque<>(0);
        done = done.join(doneOnce.meet(present.seenByAll()));
        doneOnce = present.seenByAll();
        unsettled.keySet().removeIf(entry -> !objects.contains(entry));
    }
}
