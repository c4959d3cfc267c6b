// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.LastWriterWinsCrdt;
import org.crdt4j.internal.Contents;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.Lookup;
import org.crdt4j.replica.store.ObjectContext;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.set.ReadableSet;

/** The invariants of a replica's representation that one replica can check. */
public final class Invariants {

    /** After this many reads without a change, an object has published its value. */
    static final int OFTEN = 256;

    private Invariants() {}

    public static void check(Replica replica) {
        replica.parts().lock().run(() -> check(replica.state()));
    }

    /** Returns the events that are reflected on an object, including those that a peer had seen when it dropped the object. */
    public static DotCover reflected(ReplicaState state, String name) {
        return state.objects()
                .find(name)
                .<DotCover>map(entry -> entry.floor().or(reflectedByClock(state, name)))
                .orElse(state.received());
    }

    /** Like {@link #reflected}, without the events from dropping. */
    public static DotCover reflectedByClock(ReplicaState state, String name) {
        return state.objects()
                .find(name)
                .<DotCover>map(entry -> state.received().or(entry.clock().vector()))
                .orElse(state.received());
    }

    /* Reads an object in half of its states until it publishes its value. A later check finds a change that has not withdrawn that. */
    private static void checkPublished(ObjectEntry<?, ?, ?> entry, ReplicaState state) {
        Object published = Lookups.VALUE.snapshotIn(entry.published());
        if (published != null && !Contents.areSame(published, entry.hold(Crdt::value))) {
            throw new IllegalStateException(entry.name() + " has published the outdated value " + published);
        }
        boolean hasLookups = entry.crdt() instanceof ReadableSet<?>
                || entry.crdt() instanceof LastWriterWinsCrdt<?, ?, ?>
                || entry.crdt() instanceof CounterMap<?>;
        if (published == null && hasLookups && entry.clock().snapshot().size() % 2 == 0) {
            Lookup<Crdt<?, ?>, Object, Object> nothing = Lookup.inValue((object, key) -> key, (value, key) -> key);
            for (int read = 0; read < OFTEN; read++) {
                entry.lookUp(nothing, Lookup.NO_KEY, state.visibility());
            }
        }
    }

    /* Content that is written back after an expiry can bring the number of a note into the clock of an object that was dropped here. The
     * index has room for only one of the two objects, but a peer that lacks an event below the floor gets a scan. See ExpiryLimitsTest. */
    private static boolean mayBeDisplaced(ReplicaState state, ReplicaId origin, long event) {
        return state.received().floor().covers(origin, event)
                && state.objects().all().stream()
                        .anyMatch(page -> page.name().startsWith(ObjectContext.EXPIRY_PAGES)
                                && page.clock().contiguous(origin) > 0);
    }

    private static void check(ReplicaState state) {
        for (ObjectEntry<?, ?, ?> entry : state.objects().all()) {
            entry.hold(crdt -> {
                crdt.checkInvariants();
                if (entry instanceof DottedEntry<?, ?, ?> dotted) {
                    dotted.checkFingerprint(state.settings().secret());
                }
                return crdt;
            });
            checkPublished(entry, state);
            entry.clock().vector().forEach((origin, event) -> {
                if (state.history().index().at(origin, event) != entry && !mayBeDisplaced(state, origin, event)) {
                    throw new IllegalStateException(
                            "event " + origin + ":" + event + " of " + entry.name() + " is not indexed");
                }
            });
        }
        if (state.received().contiguous(state.id()) < state.replicaId().lastEvent()) {
            throw new IllegalStateException(
                    "own events up to " + state.replicaId().lastEvent() + ", but the version says " + state.version());
        }
        VersionVector version = state.version();
        if (!state.received().shortVersion().equals(state.received().shorten(version, version))) {
            throw new IllegalStateException("the version " + version + " is given as "
                    + state.received().shortVersion());
        }
        if (!state.received().complete(version).equals(version)) {
            throw new IllegalStateException("the version " + version + " covers one of "
                    + state.received().retirements() + ", and not all that was there of the retired replica");
        }
    }
}
