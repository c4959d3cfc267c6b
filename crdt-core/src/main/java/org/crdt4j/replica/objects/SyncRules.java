// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.EventsAhead;
import org.crdt4j.replica.message.ProtocolLevel;

/**
 * The decisions on which "nothing is lost" rests, each a pure function. docs/sync-protocol.md explains them; the simulation breaks
 * them one at a time and shows that each is needed.
 */
public class SyncRules {

    public static final long MOST_EVENTS = 1L << 48;

    /** Whether a peer that has seen so little needs a scan, because events that it lacks may have left the change index. */
    public boolean isBelowFloor(VersionVector seen, VersionVector floor) {
        return !seen.covers(floor);
    }

    /** The floor after a scan: what the peer no longer indexes is not indexed here either. */
    public VersionVector inheritFloor(VersionVector mine, VersionVector theirs) {
        return mine.join(theirs);
    }

    /** What the sender of a row has seen: not only what it still knows of this object, but all events up to its header. */
    public DotCover senderSaw(VersionVector clock, DotCover header) {
        return header.or(clock);
    }

    /** What this replica has seen of an object: not only what it still knows of it, but all events up to its version. */
    public DotCover receiverSaw(MutableCausalContext clock, DotCover received) {
        return received.or(clock);
    }

    /** Whether an event comes too early, since an earlier one of its origin on the same object has not come yet. */
    public boolean isHole(long previous, long known) {
        return previous > known;
    }

    /** Whether an event on several objects may be applied: to all of them, or to none. */
    public boolean isApplicable(int ready, int parts) {
        return ready == parts;
    }

    /** Whether objects that were changed together by an event that a peer lacks have to be sent to it together. */
    public boolean travelTogether() {
        return true;
    }

    /** Whether readers of an object that is being changed wait until all that belongs to the change is done. */
    public boolean waitForTheWhole() {
        return true;
    }

    /** Whether an answer is complete, so that its header may become part of the version. */
    public boolean isComplete(int received, int total) {
        return received == total;
    }

    /** What somebody has seen whose version leaves out what follows from retirements. */
    public VersionVector seenBy(VersionVector version, Retirements retirements) {
        return retirements.complete(version);
    }

    /** Whether a retirement is told by whole answers only, so that nobody covers it who lacks what it stands for. */
    public boolean retiresByAnswersOnly() {
        return true;
    }

    /** Which messages this replica reads, and says that it does, see {@link ProtocolLevel}. */
    public long protocolLevel() {
        return ProtocolLevel.NEWEST;
    }

    /** What a peer has on all objects beyond its version, of all that has come there: some events wait for others, and have no effect yet. */
    public CausalContext effective(CausalContext beyond) {
        return EventsAhead.effective(beyond);
    }

    /** Whether nobody can have made so many events: a million a second for nine years. Whoever believed it would count all that follows as seen. */
    public boolean isImpossible(long event) {
        return event > MOST_EVENTS;
    }

    /** Whether this version of the application has a type; simulations mix versions. */
    public boolean hasType(String name) {
        return true;
    }

    /** Whether somebody else has acted under this replica's identity, or this replica has forgotten events. */
    public boolean isDuplicate(long heardOfOwnEvents, long ownEvents) {
        return heardOfOwnEvents > ownEvents;
    }
}
