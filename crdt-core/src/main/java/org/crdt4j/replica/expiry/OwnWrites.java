// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.store.InternalSet;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.set.AddWinsSet;

/**
 * Knows which events count as those of this replica when it looks for its concurrent changes. A copy of a storage gets a new replica ID, but
 * has to bring back expired content for the changes that the original had made until then.
 */
final class OwnWrites {

    /* An element "HEIR VERSION" of an internal set says that the storage of that replica had these events as its own when it was copied. */

    private static final String OBJECT = "\u0000heirs";

    private record Inheritance(long heir, VersionVector events) {}

    private final ReplicaState state;
    private final Updates updates;
    private final LongPredicate isUnconfirmed;
    private final InternalSet<Inheritance> inheritances;

    /* the inherited events, once the storage has been read */
    private VersionVector inherited = VersionVector.empty();

    OwnWrites(ReplicaState state, Updates updates, LongPredicate isUnconfirmed) {
        this.state = state;
        this.updates = updates;
        this.isUnconfirmed = isUnconfirmed;
        inheritances = new InternalSet<>(state.objects(), OBJECT, OwnWrites::parse);
    }

    private static Optional<Inheritance> parse(String text) {
        String[] parts = text.split(" ", -1);
        return parts.length == 2
                ? Optional.of(new Inheritance(InternalSet.replica(parts[0]).id(), VersionVector.parse(parts[1])))
                : Optional.empty();
    }

    private VersionVector inheritedBy(ReplicaId heir) {
        return inheritances.elements().stream()
                .filter(each -> each.heir == heir.id())
                .map(Inheritance::events)
                .reduce(VersionVector.empty(), VersionVector::join);
    }

    /** Whether an object with this clock may have own changes. It can be asked while the storage is being read. */
    boolean mayBeIn(VersionVector clock, boolean isOpen) {
        ReplicaId stored = state.replicaId().stored();
        VersionVector known = isOpen ? inherited : inheritedBy(stored);
        for (ReplicaId origin : clock.origins()) {
            if (origin.id() == state.id().id() || known.get(origin) > 0 || (!isOpen && origin.id() == stored.id())) {
                return true;
            }
        }
        return false;
    }

    /** Must be called after recovery. If the storage had another replica ID, this records its events for later openings. */
    void opened() {
        ReplicaId stored = state.replicaId().stored();
        inherited = inheritedBy(stored);
        if (stored.id() == state.id().id()) {
            return;
        }
        VersionVector version = state.version();
        List<ReplicaId> incarnations = version.origins().stream()
                .filter(origin -> origin.id() == stored.id())
                .toList();
        for (ReplicaId origin : incarnations) {
            inherited = inherited.with(origin, version.get(origin));
        }
        if (!inherited.isEmpty()) {
            updates.update(
                    inheritances.entry(AddWinsSet.<String>type()),
                    set -> set.add(state.id() + " " + inherited.toText()));
        }
    }

    /** Returns the last event of an origin that is an own one: 0 for a peer, and {@link Long#MAX_VALUE} for this replica. */
    long lastOf(ReplicaId origin) {
        return origin.id() == state.id().id() ? Long.MAX_VALUE : inherited.get(origin);
    }

    /** Whether a clock has an event of this replica whose number a restored storage may have used a second time. */
    boolean isUnconfirmedIn(VersionVector clock) {
        return isUnconfirmed.test(clock.get(state.id()));
    }

    boolean covers(ReplicaId origin, long event) {
        return event <= lastOf(origin);
    }
}
