// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/** The parameters of a join of dot stores: what each side has seen, and the owner that may edit in place. */
public final class JoinScope {

    private final DotCover mine;
    private final DotCover theirs;
    private final DotStore.@Nullable Owner owner;
    private boolean changed;

    /* the scope of the whole join, if its object is repaired afterwards */
    private @Nullable JoinScope outermost;
    private boolean isMendingRequested;
    private @Nullable DotCover stateSeen;
    private boolean isOfWholeState;
    private boolean hasForgotten;

    /**
     * Creates a scope.
     *
     * @param mine what the receiving side has seen
     * @param theirs what the other side has seen
     * @param owner permits editing the receiving store in place, or null if that is not allowed
     */
    public JoinScope(DotCover mine, DotCover theirs, DotStore.@Nullable Owner owner) {
        this.mine = mine;
        this.theirs = theirs;
        this.owner = owner;
    }

    /** Returns what the receiving side has seen. */
    public DotCover mine() {
        return mine;
    }

    /** Returns what the other side has seen. */
    public DotCover theirs() {
        return theirs;
    }

    /**
     * Returns the owner that may edit the receiving store in place.
     *
     * @return the owner, or null if there is none
     */
    public DotStore.@Nullable Owner owner() {
        return owner;
    }

    /** Records that the receiving store has changed. Each store calls this itself, since an edit in place cannot be detected otherwise. */
    public void markChanged() {
        changed = true;
    }

    /**
     * Returns whether any store in this scope has changed.
     *
     * @return whether {@link #markChanged} was called
     */
    public boolean changed() {
        return changed;
    }

    /** Returns a scope for a part of this join in which nothing is edited in place. It records its own changes. */
    @InternalApi
    public JoinScope withoutOwner() {
        JoinScope part = new JoinScope(mine, theirs, null);
        part.outermost = outermost;
        return part;
    }

    /** Declares that the receiving object belongs to a replica, which makes the events that the stores request. */
    @InternalApi
    public void offerMending() {
        outermost = this;
    }

    /** Declares that some replica forgets old traces, so that a missing count may have been forgotten. */
    @InternalApi
    public void declareForgotten() {
        hasForgotten = true;
    }

    /** Returns whether a replica is joining, and knows that some replica forgets old traces. */
    @InternalApi
    public boolean hasForgotten() {
        return outermost != null && outermost.hasForgotten;
    }

    /** Declares that the other side is the state of a peer, see {@link #stateSeen} and {@link #isOfWholeState}. */
    @InternalApi
    public void declareState(DotCover seen, boolean isWhole) {
        stateSeen = seen;
        isOfWholeState = isWhole;
    }

    /** Returns whether a replica is joining the state of a peer, of which nothing was left out. */
    @InternalApi
    public boolean isOfWholeState() {
        return outermost != null && outermost.isOfWholeState;
    }

    /** Returns all that the sender has seen if a replica is joining its state or a part of that; otherwise null. */
    @InternalApi
    public @Nullable DotCover stateSeen() {
        return outermost == null ? null : outermost.stateSeen;
    }

    /** Returns whether a request for mending would be followed. */
    @InternalApi
    public boolean offersMending() {
        return outermost != null;
    }

    /** Records that a store needs an event of this replica after the join. */
    @InternalApi
    public void requestMending() {
        if (outermost != null) {
            outermost.isMendingRequested = true;
        }
    }

    /** Returns whether a store has requested mending. */
    @InternalApi
    public boolean isMendingRequested() {
        return isMendingRequested;
    }
}
