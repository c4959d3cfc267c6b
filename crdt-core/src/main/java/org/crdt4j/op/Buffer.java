// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.crdt4j.causality.Dot;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.op.CausalDelivery.Limits;
import org.jspecify.annotations.Nullable;

/**
 * The operations that have arrived and were not delivered yet.
 *
 * @param <O> the operations
 */
final class Buffer<O> {

    /* An operation first needs its predecessor, then the dependencies that were not delivered when it arrived, in their order. While it
     * lacks its predecessor, it stays in the window of its origin and is not touched: delivering the predecessor finds it by its number. So
     * only one operation of each origin has to be tracked, the one after the last delivered one. It is
     *
     * - in ready, if it lacks nothing;
     * - otherwise among the waiters of the origin of the first dot that it lacks; delivering that dot releases it.
     *
     * A released operation proceeds to its next dependency, never back, and nothing is searched. No operation waits forever, since
     * delivering a dot releases both kinds of operations that can wait for it. No operation is delivered too early, since a delivered
     * dependency stays delivered, and an operation only gets into ready when it has no dependencies left. At most one operation of each
     * origin is ready, so ready needs no limit. */

    private final Origins<O> origins;
    private final Queue<Origin<O>> ready = new ArrayDeque<>();
    private int pending;
    private long pendingBytes;
    private long readyBytes;
    private long lookups;

    Buffer(Origins<O> origins) {
        this.origins = origins;
    }

    /* adds an operation that is not here yet; the caller may reuse missing afterwards */
    void add(Origin<O> origin, Tagged<O> operation, int bytes, MissingDependencies<O> missing) {
        pending++;
        pendingBytes += bytes;
        if (operation.dot().counter() == origin.delivered + 1) {
            origin.addNext(operation, bytes, missing);
            proceed(origin);
        } else {
            origin.addLater(operation, bytes, missing);
        }
    }

    /* makes the next operation of an origin wait for the first of its dependencies that is missing */
    private void proceed(Origin<O> origin) {
        for (; origin.hasMoreDependencies(); origin.nextDependency()) {
            lookups++;
            Origin<O> needed = origins.at(origin.dependencyIndex());
            if (needed.delivered < origin.dependencyCounter()) {
                origin.waitFor(needed);
                return;
            }
        }
        origin.isReady = true;
        ready.add(origin);
        readyBytes += origin.nextBytes;
    }

    /* returns the origin whose next operation can be delivered, null if there is none */
    @Nullable
    Origin<O> poll() {
        return ready.poll();
    }

    /* delivers the next operation of the origin returned by poll */
    Tagged<O> deliver(Origin<O> origin) {
        Tagged<O> operation = Objects.requireNonNull(origin.next);
        pending--;
        pendingBytes -= origin.nextBytes;
        readyBytes -= origin.nextBytes;
        origin.dropNext();
        origin.delivered++;
        continueAfter(origin);
        return operation;
    }

    /* continues after an operation of the origin was delivered */
    private void continueAfter(Origin<O> origin) {
        if (origin.takeNextFromWindow()) {
            proceed(origin);
        }
        for (Origin<O> released = origin.releaseWaiter(); released != null; released = origin.releaseWaiter()) {
            released.nextDependency();
            proceed(released);
        }
    }

    /* drops the pending operations of some origins that were delivered in another way, and continues with those that waited for them */
    void dropDelivered(List<Origin<O>> raised) {
        Set<Origin<O>> awaited = new LinkedHashSet<>();
        for (Origin<O> origin : raised) {
            if (origin.next != null) {
                if (origin.awaited != null) {
                    awaited.add(origin.awaited);
                }
                count(origin.isReady ? origin.nextBytes : 0, origin.nextBytes);
                origin.dropNext();
            }
            origin.dropDelivered(dropped -> count(0, dropped.bytes));
        }
        ready.removeIf(origin -> !origin.isReady);
        awaited.forEach(other -> other.dropWaiters(origin -> origin.awaited != other));
        raised.forEach(this::continueAfter);
    }

    private void count(int droppedReadyBytes, int droppedBytes) {
        pending--;
        pendingBytes -= droppedBytes;
        readyBytes -= droppedReadyBytes;
    }

    /* refuses an operation that would have to wait if there is no room; operations that are ready take no room */
    void checkRoom(Dot dot, int bytes, Limits limits) {
        int waiting = pending - ready.size();
        long waitingBytes = pendingBytes - readyBytes;
        if (waiting >= limits.maxWaiting() || bytes > limits.maxWaitingBytes() - waitingBytes) {
            throw new LimitExceededException("no room for " + dot + " of " + bytes + " bytes: " + waiting
                    + " operations of " + waitingBytes + " bytes wait already, the limits are " + limits.maxWaiting()
                    + " and " + limits.maxWaitingBytes()
                    + "; resend the operations that missing() lists, then this one");
        }
    }

    /* includes those that are ready */
    int pending() {
        return pending;
    }

    long pendingBytes() {
        return pendingBytes;
    }

    void countLookup() {
        lookups++;
    }

    long lookups() {
        return lookups;
    }

    void check() {
        new BufferInvariants<>(origins, ready).check(pending, pendingBytes, readyBytes);
    }
}
