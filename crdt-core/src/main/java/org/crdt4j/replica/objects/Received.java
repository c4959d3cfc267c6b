// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.HashSet;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/** The events that are reflected on every object. The part without gaps is the version, which is kept in its short form as well. Not thread-safe. */
public final class Received implements DotCover {

    /* An event raises one entry of a version. What was left out of the short form still follows from the rest then, so the entry is put into it, which
     * takes the same time however many replicas were retired. Only a new retirement, or one that is not covered yet, has it made again. */

    private final MutableCausalContext events = new MutableCausalContext();
    private final Retirements retirements;

    /* of whom there is an event beyond the version */
    private final Set<ReplicaId> gaps = new HashSet<>();

    /* what peers had seen that lacked objects, or a part of them, which were emptied here for that; no event stands for it on the objects */
    private VersionVector emptiedBy = VersionVector.empty();

    /* null if it has to be made again */
    private @Nullable VersionVector version;

    private VersionVector shortVersion = VersionVector.empty();

    /* whose entries were raised since the short version was made */
    private final Set<ReplicaId> raised = new HashSet<>();
    private @Nullable ReplicaId raisedLast;
    private int shortenedBy;

    /* whether the short version stays right if events are added: everything that it leaves out follows from the rest */
    private boolean isSteady;

    public Received(Retirements retirements) {
        this.retirements = retirements;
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

    /** Takes note of all events of a replica up to a number; returns whether any is new. */
    public boolean fill(ReplicaId origin, long event) {
        return event > 0 && addInterval(origin, 1, event);
    }

    /** Takes note of consecutive events of a replica; returns whether any is new. */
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

    private void noteRaised(ReplicaId origin) {
        version = null;
        if (!origin.equals(raisedLast)) {
            raised.add(origin);
            raisedLast = origin;
        }
        if (events.max(origin) > events.contiguous(origin)) {
            gaps.add(origin);
        } else if (!gaps.isEmpty()) {
            gaps.remove(origin);
        }
    }

    /** Whether there are events beyond the version. */
    boolean hasGaps() {
        return !gaps.isEmpty();
    }

    /** What peers had seen that lacked objects which were emptied here since, as far as that is beyond the version. */
    public VersionVector emptiedBy() {
        if (!emptiedBy.isEmpty() && version().covers(emptiedBy)) {
            emptiedBy = VersionVector.empty();
        }
        return emptiedBy;
    }

    /** Objects were emptied since a peer that had seen so much lacks them. */
    public void emptiedBy(VersionVector seen) {
        emptiedBy = emptiedBy().join(seen);
    }

    VersionVector version() {
        VersionVector present = version;
        if (present == null) {
            present = events.vector();
            version = present;
        }
        return present;
    }

    /** The version without what follows from the rest of it, for others. */
    VersionVector shortVersion() {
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
