// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Lineage.Fate;

/**
 * One change that brings back what an expiry has removed and drops surplus copies, see {@link DotStore#revived}. It reads one {@link
 * Lineage} and records what it does in another. Not thread-safe.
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

    /**
     * What replicas of version 0.3.0 have done to the object. Their notes have clocks, and list no dots.
     *
     * @param expired the events whose content they have expired
     * @param rewritten for each replica that has written expired content again, the events of that content
     */
    public record Unlisted(DotCover expired, Map<ReplicaId, VersionVector> rewritten) {}

    /**
     * The place of a revival among the other events on the object.
     *
     * @param predecessors dots without content; a peer applies the revival only after their events
     * @param past the last dots of the tallies that had expired before the earlier store
     * @param restores whether expired content is copied; if not, only surplus copies are dropped
     */
    public record Occasion(CausalContext predecessors, CausalContext past, boolean restores) {}

    private final Lineage known;
    private final Unlisted unlisted;
    private final ReplicaId author;
    private final Occasion occasion;
    private final boolean takesBack;
    private final Lineage made = new Lineage();

    /* one for each counter, in the order of the visit */
    private final Deque<Count> counts = new ArrayDeque<>(1);

    /** Starts a revival by events of one replica. */
    public Revival(Lineage known, Unlisted unlisted, ReplicaId author, Occasion occasion) {
        this(known, unlisted, author, occasion, false);
    }

    /**
     * Starts the revival of the content under these dots, by events of one replica.
     *
     * @deprecated use the constructor with a {@link Lineage}, which recognises content that another replica has brought back
     */
    @Deprecated(since = "0.4.0")
    public Revival(DotCover expired, ReplicaId author) {
        this(
                new Lineage(),
                new Unlisted(expired, Map.of()),
                author,
                new Occasion(CausalContext.empty(), CausalContext.empty(), true),
                false);
    }

    private Revival(Lineage known, Unlisted unlisted, ReplicaId author, Occasion occasion, boolean takesBack) {
        this.known = known;
        this.unlisted = unlisted;
        this.author = author;
        this.occasion = occasion;
        this.takesBack = takesBack;
    }

    /** Returns what is known before this revival. */
    public Lineage known() {
        return known;
    }

    /** Returns what replicas of version 0.3.0 have done. */
    public Unlisted unlisted() {
        return unlisted;
    }

    /** Returns what this revival has done so far. */
    public Lineage made() {
        return made;
    }

    /** Returns whether expired content is copied. */
    public boolean restores() {
        return occasion.restores;
    }

    /** Returns the events that a peer must have before it applies this revival. */
    public CausalContext predecessors() {
        return occasion.predecessors;
    }

    /** Returns whether a tally with this last dot had expired before the earlier store. */
    public boolean isPast(Dot last) {
        return occasion.past.covers(last);
    }

    /** Returns the replica that makes the events. */
    public ReplicaId author() {
        return author;
    }

    /** Returns the dots whose content has expired. */
    public DotCover expired() {
        CausalContext listed = known.dots(Fate.EXPIRED);
        return listed.isEmpty() ? unlisted.expired : listed.or(unlisted.expired);
    }

    /** Returns whether a replica of version 0.3.0 has written the content of a dot again. */
    public boolean wasRewritten(Dot dot) {
        return unlisted.rewritten.values().stream().anyMatch(events -> events.covers(dot));
    }

    /** Returns whether a store has any expired dot. */
    public boolean concerns(DotStore<?> store) {
        DotCover expired = expired();
        boolean[] isFound = {false};
        store.forEachDot((origin, counter) -> isFound[0] |= expired.covers(origin, counter));
        return isFound[0];
    }

    /**
     * Returns the revival that subtracts what this one has counted, and changes nothing else. It must get the same earlier store.
     *
     * @deprecated a revival with a {@link Lineage} cancels surplus counts by itself
     */
    @Deprecated(since = "0.4.0")
    public Revival takingBack() {
        Revival reverse = new Revival(new Lineage(), new Unlisted(DotCover.NONE, Map.of()), author, occasion, true);
        reverse.counts.addAll(counts);
        return reverse;
    }

    /** Returns whether this is the result of {@link #takingBack}. */
    public boolean takesBack() {
        return takesBack;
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
