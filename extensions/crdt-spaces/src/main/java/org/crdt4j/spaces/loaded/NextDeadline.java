// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** Passes the next deadline of a loaded space from the threads that change it to the writer, which stores it with the changes. */
final class NextDeadline {

    private static final long SHORTEST_STEP_MILLIS = 1_024;
    private static final int STEPS = 16;

    /** A deadline, and the moment at which it was found by both clocks. */
    private record Found(long dueMillis, long millis, long nanos) {}

    private final DeadlineMarks marks;
    private final String space;
    private final Replica replica;

    /* null if nothing can expire */
    private volatile @Nullable Found found;

    private volatile boolean hidesCommits;
    private volatile boolean isOnlyRead;

    /* Only the writer uses these: the time of the last mark that it has stored, and of the one in the present commit. */
    private long stored = Long.MAX_VALUE;
    private long committing = Long.MAX_VALUE;

    /* The same for the time by which the changes were made. */
    private long storedLastChange = Long.MIN_VALUE;
    private long committingLastChange = Long.MIN_VALUE;

    NextDeadline(DeadlineMarks marks, String space, Replica replica) {
        this.marks = marks;
        this.space = space;
        this.replica = replica;
    }

    /** Must be called under the lock of the replica, before the writer can see a change. */
    void update() {
        long left = ReplicaHost.of(replica).housekeeping().millisUntilExpiry();
        if (left != Long.MAX_VALUE) {
            long now = marks.now();
            found = new Found(now + left, now, System.nanoTime());
        } else if (found != null) {
            found = null;
        }
    }

    /** Must be called before the first commit, with the head from which the space is loaded. */
    void beforeLoad(Store.Head head) {
        isOnlyRead = marks.hasTimesToLive && !head.hasStamp(marks.stamp) && !marks.isTakenOver(space);
    }

    /**
     * Returns whether the space may belong to another service, and this process has not opened it and changed an object. A reader commits the ages of
     * the objects, but must give the space neither a deadline nor its stamp.
     */
    boolean isOnlyRead() {
        return isOnlyRead;
    }

    /** Must be called after a load with all changes, before anything expires. Their writer may have been killed before it recorded their age. */
    void afterLoad(Store store, LogRead read) {
        if (marks.hasTimesToLive) {
            ReplicaHost.of(replica).log().recordAges(() -> marks.lastChange(store, space, read));
        }
    }

    /** Adds a mark to those of a commit, unless the store is sure to have an earlier one. */
    void beginCommit(Unconfirmed.Batch batch, Map<String, byte[]> ofCommit, boolean isOpened) {
        if (isOnlyRead && isOpened) {
            isOnlyRead = batch.runs().stream()
                    .allMatch(run -> ReplicaHost.of(replica)
                            .log()
                            .objectsIn(run.messages())
                            .isEmpty());
        }
        Found next = found;
        committing = stored;
        committingLastChange = storedLastChange;
        if (next == null || isOnlyRead) {
            return;
        }
        long now = next.millis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - next.nanos);
        committingLastChange = marks.addLastChange(ofCommit, now, storedLastChange);
        if (next.dueMillis < stored || stored - now < DeadlineMarks.SOON_MILLIS) {
            committing = roundedDown(next);
            ofCommit.put(marks.name(committing), DeadlineMarks.value(next.millis, 0));
        }
    }

    /* Commits with similar deadlines share a mark, so a space has few. The steps begin at another time in each space, which spreads the visits. */
    private long roundedDown(Found next) {
        long step = Math.max(SHORTEST_STEP_MILLIS, Long.highestOneBit((next.dueMillis - next.millis) / STEPS));
        return next.dueMillis - Math.floorMod(next.dueMillis + space.hashCode() * 0x9E37_79B9_7F4A_7C15L, step);
    }

    /** Records that the commit has succeeded, and whether the replica has all entries before it. */
    void endCommit(boolean followsHead) {
        stored = committing;
        storedLastChange = committingLastChange;
        if (!followsHead) {
            hidesCommits = true;
        }
    }

    /**
     * Must be called when the replica has read the entries before its last commit. An earlier release may have written them, which the
     * stamp of that commit hides. So a mark is stored if they have brought the deadline forward.
     */
    void afterRead(Store store, int generation) {
        if (!hidesCommits || isOnlyRead) {
            return;
        }
        hidesCommits = false;
        Found own = found;
        long left = ReplicaHost.of(replica).housekeeping().millisUntilExpiry();
        long now = marks.now();
        if (left != Long.MAX_VALUE && (own == null || now + left < own.dueMillis - SHORTEST_STEP_MILLIS)) {
            marks.add(store, space, generation, now + left);
        }
    }
}
