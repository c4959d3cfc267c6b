// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Tagged;
import org.jspecify.annotations.Nullable;

/**
 * The delivery state of one replica: how many of its operations were delivered, and which later ones have arrived.
 *
 * @param <O> the operations
 */
final class Origin<O> {

    final ReplicaId id;
    /** The index among the origins of the delivery; negative until it is registered. */
    int index = -1;

    long delivered;
    /** Whether an operation was delivered on which no operation of the delivery's own replica depends yet. */
    boolean inFrontier;

    /** The operation after the last delivered one, once it has arrived. Later ones are in the window. */
    @Nullable
    Tagged<O> next;

    int nextBytes;
    /** Whether the next operation lacks nothing. */
    boolean isReady;
    /** The origin of the operation that the next one was found to lack; null if it is ready. */
    @Nullable
    Origin<O> awaited;

    private long awaitedCounter;
    private long[] needs = MissingDependencies.NONE;
    private int cursor;
    private int needsEnd;

    /** The origins whose next operation lacks one of this origin, ordered by the number of the missing one; null until there is one. */
    private @Nullable PriorityQueue<Origin<O>> waiters;

    /** Null while there are no operations in it. */
    private @Nullable Window<O> window;

    Origin(ReplicaId id) {
        this.id = id;
    }

    /* returns the operation with a number above the delivered ones, null if it has not arrived */
    @Nullable
    Tagged<O> find(long counter) {
        if (counter == delivered + 1) {
            return next;
        }
        return window == null ? null : window.find(counter);
    }

    /* adds a new operation whose predecessor was not delivered */
    void await(Tagged<O> operation, int bytes, MissingDependencies<O> lacking) {
        if (window == null) {
            window = new Window<>();
        }
        window.add(operation, bytes, lacking);
    }

    /* adds the next operation, which is new */
    void come(Tagged<O> operation, int bytes, MissingDependencies<O> lacking) {
        long[] packed = lacking.size() == 0 ? MissingDependencies.NONE : new long[lacking.packedLength()];
        lacking.pack(packed, 0);
        comeNext(new Arrived<>(operation, bytes, packed, 0, packed.length));
    }

    private void comeNext(Arrived<O> arrived) {
        next = arrived.operation;
        nextBytes = arrived.bytes;
        needs = arrived.needs;
        cursor = arrived.from;
        needsEnd = arrived.end;
    }

    /* moves the next operation from the window if it has arrived, and returns whether it had; there must be no next operation yet */
    boolean comeFromWindow() {
        if (window == null) {
            return false;
        }
        Arrived<O> arrived = window.take(delivered + 1);
        if (arrived == null) {
            return false;
        }
        comeNext(arrived);
        forgetEmptyWindow();
        return true;
    }

    private void forgetEmptyWindow() {
        if (window != null && window.isEmpty()) {
            window = null;
        }
    }

    /* drops the next operation; the lists in which it waits may still contain it */
    void leave() {
        next = null;
        isReady = false;
        awaited = null;
        needs = MissingDependencies.NONE;
        cursor = 0;
        needsEnd = 0;
    }

    boolean hasMoreNeeds() {
        return cursor < needsEnd;
    }

    int neededIndex() {
        return MissingDependencies.index(needs, cursor);
    }

    long neededCounter() {
        return MissingDependencies.counter(needs, cursor);
    }

    void nextNeed() {
        cursor = MissingDependencies.after(needs, cursor);
    }

    /* makes the next operation wait for the need under the cursor, which belongs to another origin */
    void waitFor(Origin<O> other) {
        awaited = other;
        awaitedCounter = neededCounter();
        if (other.waiters == null) {
            other.waiters = new PriorityQueue<>(4, (one, two) -> Long.compare(one.awaitedCounter, two.awaitedCounter));
        }
        other.waiters.add(this);
    }

    /* removes and returns an origin that waited for an operation that was delivered; null if there is none */
    @Nullable
    Origin<O> freeWaiter() {
        if (waiters == null || waiters.isEmpty() || waiters.element().awaitedCounter > delivered) {
            return null;
        }
        Origin<O> freed = waiters.remove();
        freed.awaited = null;
        return freed;
    }

    /* removes the origins that no longer wait here */
    void dropWaiters(Predicate<Origin<O>> hasLeft) {
        if (waiters != null) {
            waiters.removeIf(hasLeft);
        }
    }

    /* returns whether another origin is among the waiters, with the right number */
    boolean isAwaitedBy(Origin<O> other) {
        return waiters != null && waiters.contains(other) && other.awaitedCounter == other.neededCounter();
    }

    /* drops operations from the window that were delivered in another way */
    void dropDelivered(Consumer<Arrived<O>> dropped) {
        if (window != null) {
            window.dropUpTo(delivered, dropped);
            forgetEmptyWindow();
        }
    }

    /* passes on all operations that have arrived and were not delivered, ascending */
    void forEach(Consumer<Arrived<O>> action) {
        if (next != null) {
            action.accept(new Arrived<>(next, nextBytes, needs, cursor, needsEnd));
        }
        if (window != null) {
            window.forEach(action);
        }
    }
}
