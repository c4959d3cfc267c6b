// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayDeque;
import java.util.Deque;
import org.crdt4j.annotation.InternalApi;

/**
 * Brings back what the expiry of an object has removed, see {@link DotStore#revived}. If two replicas do that, their counts add up, so one
 * of them {@linkplain #takingBack takes its counts back}. Not thread-safe.
 */
@InternalApi
public final class Revival {

    /**
     * What was added to one counter.
     *
     * @param event the event that added it
     * @param amount the number; 0 if there was no event
     */
    public record Count(long event, long amount) {}

    private final DotCover expired;
    private final ReplicaId author;
    private final boolean takesBack;

    /* one for each counter in the earlier store, in the order of the visit */
    private final Deque<Count> counts;

    /** Starts the revival of the content under these dots, by events of one replica. */
    public Revival(DotCover expired, ReplicaId author) {
        this(expired, author, false, new ArrayDeque<>(1));
    }

    private Revival(DotCover expired, ReplicaId author, boolean takesBack, Deque<Count> counts) {
        this.author = author;
        this.expired = expired;
        this.takesBack = takesBack;
        this.counts = counts;
    }

    /** Returns the revival that subtracts what this one has counted, and changes nothing else. It must get the same earlier store. */
    public Revival takingBack() {
        return new Revival(DotCover.NONE, author, true, new ArrayDeque<>(counts));
    }

    /** Returns whether this is the result of {@link #takingBack}. */
    public boolean takesBack() {
        return takesBack;
    }

    /** Returns the replica that makes the events. */
    public ReplicaId author() {
        return author;
    }

    /** Returns the dots whose content is to come back. */
    public DotCover expired() {
        return expired;
    }

    /** Returns whether a store has any of these dots. */
    public boolean concerns(DotStore<?> store) {
        boolean[] isFound = {false};
        store.forEachDot((origin, counter) -> isFound[0] |= expired.covers(origin, counter));
        return isFound[0];
    }

    /** Records what was added to the next counter. */
    public void add(Count count) {
        counts.addLast(count);
    }

    /** Returns what is to be taken back from the next counter. */
    public Count next() {
        return counts.removeFirst();
    }

    /** Returns whether anything was added to a counter. */
    public boolean hasCounted() {
        return counts.stream().anyMatch(count -> count.amount != 0);
    }
}
