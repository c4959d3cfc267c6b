// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collections;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.OnDemand;
import org.jspecify.annotations.Nullable;

/** The events that are reflected on every object. The part without gaps is the version, which is also cached in its short form. Not thread-safe. */
public final class Received implements DotCover {

    /* An event raises one entry of the version. The entries left out of the short form still follow from the others, so only that entry is updated,
     * in constant time for any number of retired replicas. The short form is only recomputed for a retirement that is new or not covered yet. */

    /* raising an entry copies the short form, so for more origins it is recomputed */
    private static final int MAX_RAISED = 1_024;

    private MutableCausalContext events = new MutableCausalContext();
    private final Retirements retirements = new Retirements();

    /* covers the events of the objects that were dropped */
    private VersionVector floor = VersionVector.empty();

    /* events that the floor is to cover as soon as the version does */
    private VersionVector comingFloor = VersionVector.empty();

    /* the origins with an event beyond the version */
    private Set<ReplicaId> gaps = Collections.emptySet();

    /* the versions of peers whose lack of content caused its removal here; no event on the objects records these removals */
    private VersionVector emptiedBy = VersionVector.empty();

    /* null if it has to be recomputed */
    private @Nullable VersionVector version;

    private VersionVector shortVersion = VersionVector.empty();

    /* the origins whose entries were raised since the short version was computed, while it is steady */
    private Set<ReplicaId> raised = Collections.emptySet();
    private @Nullable ReplicaId raisedLast;
    private int shortenedBy;

    /* whether the short version stays correct when events are added: all entries that it leaves out follow from the others */
    private boolean isSteady;

    Received() {}

    public Retirements retirements() {
        return retirements;
    }

    /** Adds the entries that a short version leaves out. */
    public VersionVector complete(VersionVector version) {
        return retirements.complete(version);
    }

    /** Removes the entries of a version that follow from the others, for a reader at the second version. */
    public VersionVector shorten(VersionVector version, VersionVector reader) {
        return retirements.shorten(version, reader);
    }

    /** Whether a replica was finally retired, so that it must not use its replica ID any more. */
    public boolean isRetired(ReplicaId replica) {
        return retirements.contains(replica);
    }

    /** Whether a replica was retired, finally or provisionally, and no later event of it is known. */
    public boolean isGone(ReplicaId replica) {
        long last = retirements.last(replica);
        return last > 0 && events.max(replica) <= last;
    }

    /** Returns the events that are no longer in the change index. A peer whose version does not cover them needs a scan. */
    public VersionVector floor() {
        if (!comingFloor.isEmpty()) {
            floor = floor.join(comingFloor.meet(version()));
            comingFloor = floor.covers(comingFloor) ? VersionVector.empty() : comingFloor;
        }
        return floor;
    }

    /** Records that only a scan can pass on some events. The floor rises to them as far as the version covers them. */
    public void raiseFloorWithVersion(VersionVector events) {
        if (!floor.covers(events)) {
            comingFloor = comingFloor.join(events);
        }
    }

    public void raiseFloor(VersionVector newFloor) {
        floor = newFloor;
    }

    @Override
    public boolean covers(ReplicaId origin, long counter) {
        return events.covers(origin, counter);
    }

    public boolean covers(CausalContext other) {
        return events.covers(other);
    }

    @Override
    public long contiguous(ReplicaId origin) {
        return events.contiguous(origin);
    }

    @Override
    public long alikeUntil(ReplicaId origin, long low, long high) {
        return events.alikeUntil(origin, low, high);
    }

    public long max(ReplicaId origin) {
        return events.max(origin);
    }

    public CausalContext snapshot() {
        return events.snapshot();
    }

    /** Adds all events of a replica up to a number; returns whether any is new. */
    public boolean fill(ReplicaId origin, long event) {
        return event > 0 && addInterval(origin, 1, event);
    }

    /** Adds all events of a version, in linear time. */
    public void fill(VersionVector seen) {
        CausalContext.Builder news = new CausalContext.Builder();
        seen.forEach((origin, event) -> {
            if (event > events.contiguous(origin)) {
                news.add(origin, 1, event);
            }
        });
        addAll(news.build());
    }

    /** Adds consecutive events of a replica; returns whether any is new. */
    public boolean addInterval(ReplicaId origin, long first, long last) {
        boolean isNew = events.addInterval(origin, first, last);
        if (isNew) {
            noteRaised(origin);
        }
        return isNew;
    }

    void addAll(CausalContext other) {
        if (events.addAll(other)) {
            other.origins().forEach(this::noteRaised);
        }
    }

    /** Removes the latest events of a replica. */
    public void forget(CausalContext latest) {
        events = new MutableCausalContext(events.snapshot().minus(latest));
        version = null;
        isSteady = false;
    }

    private void noteRaised(ReplicaId origin) {
        version = null;
        if (isSteady && !origin.equals(raisedLast)) {
            raised = OnDemand.set(raised);
            raised.add(origin);
            raisedLast = origin;
            isSteady = raised.size() <= MAX_RAISED;
        }
        if (events.max(origin) > events.contiguous(origin)) {
            gaps = OnDemand.set(gaps);
            gaps.add(origin);
        } else if (!gaps.isEmpty()) {
            gaps.remove(origin);
        }
    }

    /** Returns the origins with an event beyond the version. The caller must not change the set. */
    Set<ReplicaId> gaps() {
        return gaps;
    }

    /** Returns the versions of peers whose lack of objects emptied them here, as far as they exceed the local version. */
    public VersionVector emptiedBy() {
        if (!emptiedBy.isEmpty() && version().covers(emptiedBy)) {
            emptiedBy = VersionVector.empty();
        }
        return emptiedBy;
    }

    /** Records that objects were emptied because a peer at this version lacks them. */
    public void emptiedBy(VersionVector seen) {
        emptiedBy = emptiedBy().join(seen);
    }

    public VersionVector version() {
        VersionVector present = version;
        if (present == null) {
            present = events.vector();
            version = present;
        }
        return present;
    }

    /** Returns the version for peers, without the entries that follow from the others. */
    public VersionVector shortVersion() {
        if (isSteady && shortenedBy == retirements.size()) {
            for (ReplicaId origin : raised) {
                long event = events.contiguous(origin);
                if (event > retirements.last(origin)) { // an event beyond a gap raises nothing
                    shortVersion = shortVersion.with(origin, event);
                }
            }
        } else {
            VersionVector whole = version();
            shortVersion = retirements.shorten(whole, whole);
            shortenedBy = retirements.size();
            isSteady = shortVersion != whole && retirements.areCovered(whole);
        }
        raised.clear();
        raisedLast = null;
        return shortVersion;
    }
}
