// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.repair;

import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalInternals;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.listen.Listeners;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;
import org.crdt4j.replica.write.Updates;
import org.jspecify.annotations.Nullable;

/**
 * Makes the events that objects ask for after a join or a compaction: a text puts back what was typed beside characters that a peer has
 * dropped, and removes obsolete marks; an operation-based one sends its state instead. Guarded by the replica's lock.
 */
public final class Mending implements Upkeep {

    private final ReplicaState state;
    private final Updates updates;
    private final Listeners listeners;
    private CausalContext inherited = CausalContext.empty();
    private boolean hasMended;

    /* the version before the import that is under way, if any */
    private @Nullable VersionVector beforeImport;

    public Mending(ReplicaState state, Updates updates, Listeners listeners) {
        this.state = state;
        this.updates = updates;
        this.listeners = listeners;
    }

    /** Takes over the stored events of the replica ID that the storage had, such as a restored backup. */
    public void succeed(@Nullable ReplicaId before) {
        long last = before == null ? 0 : state.version().get(before);
        if (before != null && last > 0) {
            inherited = CausalContext.ofInterval(before, 1, last);
        }
    }

    /** Receives messages of a file, and answers for their new events, since the authors may never hear of what needs mending. */
    public <R> R importing(Supplier<R> reception) {
        beforeImport = state.version();
        try {
            return reception.get();
        } finally {
            beforeImport = null;
        }
    }

    @Override
    public void afterMessage() {
        List<ObjectEntry<?, ?, ?>> entries = state.objects().takeToMend();
        long before = state.replicaId().lastEvent();
        if (!entries.isEmpty()) {
            entries.forEach(this::mend);
        }
        hasMended = state.replicaId().lastEvent() != before;
    }

    /** Returns whether the latest upkeep has made an event. */
    public boolean hasMended() {
        return hasMended;
    }

    /* A compaction makes no event itself, since its caller compares versions. A replica that has never written may be a scratch copy. */
    @Override
    public void beforeDigest() {
        if (state.replicaId().lastEvent() > 0) {
            afterMessage();
        }
    }

    @Override
    public void onTick() {
        beforeDigest();
    }

    @Override
    public void beforeDeltas(VersionVector seen) {
        beforeDigest();
    }

    @SuppressWarnings("unchecked") // the deltas of an operation-based object are its logs
    private <T extends Crdt<D, C>, D extends Delta<D>, C> void mend(ObjectEntry<T, D, C> entry) {
        if (entry.crdt() instanceof OperationObject<?, ?, ?, ?> operations) {
            updates.updateBy(entry, live -> (D) operations.mend());
            return;
        }
        updates.update(entry, crdt -> {
            listeners.changesAreLocal(false); // an editor has not made these changes, and has to show them
            CausalInternals.mend(((CausalCrdt<?, ?>) crdt), this::isOwn);
        });
    }

    private boolean isOwn(Dot event) {
        return event.replica().id() == state.id().id()
                || inherited.covers(event)
                || (beforeImport != null && !beforeImport.covers(event));
    }
}
