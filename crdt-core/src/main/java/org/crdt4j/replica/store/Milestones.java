// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Forgotten;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;

/**
 * The milestones of the replicas that forget by age, and the objects in which a change came too late for them. The milestones are replicated,
 * so they outlast restarts, and every replica knows what may be missing in the data that it gets. Guarded by the replica's lock.
 */
public final class Milestones {

    /** The name of the internal object that holds the milestones. */
    public static final String OBJECT = "\u0000milestones";

    private final InternalSet<Milestone> stored;
    private final Received received;
    private final LocalReplicaId replicaId;
    private final HybridClock clock;
    private final Set<String> withLateChanges = new LinkedHashSet<>();

    private int moves;
    private List<Milestone> read = List.of();
    private List<Forgotten> declared = List.of();
    private Forgotten forgotten = Forgotten.NOTHING;

    /* A later write removes them from the set. A replica that replays a log has not dropped them by then. */
    private MutableCausalContext oldTraces = new MutableCausalContext();

    Milestones(ObjectStore objects, Received received, LocalReplicaId replicaId, HybridClock clock) {
        this.replicaId = replicaId;
        this.clock = clock;
        this.stored = new InternalSet<>(objects, OBJECT, Milestone::parse);
        this.received = received;
    }

    /** Returns the set, for reading and changing it. */
    public InternalSet<Milestone> stored() {
        return stored;
    }

    /** Returns whether any replica has declared that it forgets traces. */
    boolean isAnyDeclared() {
        forgotten();
        return !forgotten.isNothing() || !declared.isEmpty();
    }

    /**
     * Returns how far traces may be dropped. A declaration counts once all its events are here. A replica that returns brings its own
     * declaration along with its late changes, and these have to be judged by what was known before.
     */
    @SuppressWarnings("ReferenceEquality") // the list is the same object until it changes
    public Forgotten forgotten() {
        List<Milestone> all = stored.elements();
        if (moves != replicaId.moves()) { // the dots that were read before may stand for other changes now
            moves = replicaId.moves();
            forgotten = Forgotten.NOTHING;
            oldTraces = new MutableCausalContext();
            read = List.of();
        }
        if (all != read) {
            read = all;
            declared = all.stream()
                    .filter(milestone -> milestone.kind() == Milestone.Kind.FORGOTTEN)
                    .map(milestone -> new Forgotten(HybridTimestamp.of(milestone.millis(), 0), milestone.events()))
                    .toList();
        }
        if (!declared.isEmpty()) {
            declared = declared.stream().filter(each -> !take(each)).toList();
        }
        return forgotten;
    }

    private boolean take(Forgotten declaration) {
        if (!received.version().covers(declaration.events())
                || declaration.time().compareTo(clock.latestAcceptable()) > 0) {
            return false;
        }
        read.stream()
                .filter(each -> each.kind() == Milestone.Kind.TRACES
                        && each.millis() > forgotten.time().millis()
                        && each.millis() <= declaration.time().millis())
                .forEach(each -> oldTraces.addAll(each.traces()));
        VersionVector events = received.complete(declaration.events());
        forgotten = new Forgotten(
                forgotten.time().max(declaration.time()), forgotten.events().join(events));
        return true;
    }

    /** Returns the traces that were declared as forgotten since the previous call. */
    public CausalContext takeOldTraces() {
        CausalContext taken = oldTraces.snapshot();
        oldTraces = new MutableCausalContext();
        return taken;
    }

    void noteLateChange(String object) {
        withLateChanges.add(object);
    }

    /** Returns the objects that have had a late change since the previous call. */
    public List<String> takeLateChanges() {
        List<String> objects = withLateChanges.isEmpty() ? List.of() : List.copyOf(withLateChanges);
        withLateChanges.clear();
        return objects;
    }
}
