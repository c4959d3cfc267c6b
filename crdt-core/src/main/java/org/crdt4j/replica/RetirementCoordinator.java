// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.objects.Metric;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ReplicaCounters;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.objects.Retirements;
import org.crdt4j.replica.protocol.Response;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.jspecify.annotations.Nullable;

/** Lets replicas depart: others, which are retired, and this one itself, which then goes on under a new identity. Guarded by the replica's lock. */
final class RetirementCoordinator {

    /* What a replica has made under its old identity keeps its numbers, here and everywhere, so nothing can count twice, and whoever
     * lacks some of it gets it by an answer as ever. Only who acts under a retired identity is refused. */

    /* Two that act under one identity may both notice it, and must not both take the same next one. */
    private static final int FAR = 1 << 20;

    /* Each new identity costs a snapshot, and a peer of ill will can feign another replica in every message. */
    private static final long PAUSE_MILLIS = 60_000;

    private static final Logger LOGGER = System.getLogger("org.crdt4j.replica");

    private final ReplicaState state;
    private final Updates updates;
    private final Journal journal;
    private final ReplicaCounters counters;
    private final InstantSource time;
    private final Supplier<ReplicaId> identities;
    private final Succession succession;
    private long tiredUntil = Long.MIN_VALUE;
    private long lastEventAtFirst;

    /* Who had this storage before and ended uncleanly, until it is retired. Not before a peer was heard: another replica may have this
     * identity, and that has to come out before the first event. */
    private @Nullable ReplicaId predecessor;

    RetirementCoordinator(
            ReplicaState state,
            ReplicaLock replicaLock,
            Waiters waiters,
            Updates updates,
            Journal journal,
            ReplicaCounters counters,
            InstantSource time,
            Supplier<ReplicaId> identities) {
        this.state = state;
        this.updates = updates;
        this.journal = journal;
        this.counters = counters;
        this.time = time;
        this.identities = identities;
        this.succession = new Succession(
                state, replicaLock, waiters, counters, updates, this::goOnAs, identities, journal.keepsNothing());
    }

    Succession succession() {
        return succession;
    }

    /** Has to be called when everything stored is back; says whose the storage was, if that one is gone. */
    void opened(@Nullable ReplicaId before) {
        state.visibility().publish(); // what a snapshot brought is complete
        lastEventAtFirst = state.lastEvent();
        goOnIfRetired();
        predecessor = state.id().equals(before) ? null : before;
    }

    /**
     * Takes a message; if it shows that somebody else acts under this identity, again under a new one. Not if this replica has made events
     * itself since it was opened: others may know the same numbers for something else, and then it must not tell of them under any identity.
     */
    Response receiving(Supplier<Response> receiver) {
        try {
            Response response = receiveAsWhoeverItTakes(receiver);
            goOnIfRetired();
            return response;
        } finally {
            state.visibility().publish();
        }
    }

    private Response receiveAsWhoeverItTakes(Supplier<Response> receiver) {
        try {
            return receiver.get();
        } catch (DuplicateReplicaException duplicate) { // nothing was changed
            if (state.lastEvent() != lastEventAtFirst || time.millis() < tiredUntil) {
                throw duplicate;
            }
            tiredUntil = time.millis() + PAUSE_MILLIS;
            become(farIncarnation());
            return receiver.get();
        }
    }

    private ReplicaId farIncarnation() {
        ReplicaId next = nextIncarnation();
        int further = (int) (identities.get().id() & (FAR - 1));
        return new ReplicaId(next.id(), Math.addExact(next.incarnation(), further));
    }

    /** Retires a replica and its incarnations before. */
    void retire(ReplicaId gone) {
        if (gone.id() == state.id().id() && gone.incarnation() >= state.id().incarnation()) {
            throw new IllegalArgumentException(
                    "a replica cannot retire itself: close it, and let one of those that stay retire " + gone);
        }
        for (ReplicaId origin : state.version().origins()) {
            if (origin.id() == gone.id() && origin.incarnation() <= gone.incarnation()) {
                retireOne(origin);
            }
        }
    }

    private void retireOne(ReplicaId origin) {
        VersionVector version = state.version();
        if (state.shortVersion().get(origin) > 0) {
            ObjectEntry<GrowOnlySet<String>, Elements<String>, SetChange<String>> entry = entry();
            var retirement = new Retirements.Retirement(origin, version.get(origin), state.id(), state.lastEvent() + 1);
            state.visibility().close(entry);
            updates.recordForAnswers(entry, entry.crdt().add(retirement.toText()));
        }
    }

    private ObjectEntry<GrowOnlySet<String>, Elements<String>, SetChange<String>> entry() {
        return state.find(Retirements.OBJECT)
                .map(present -> present.as(GrowOnlySet.<String>type()))
                .orElseGet(() -> state.prepare(Retirements.OBJECT, GrowOnlySet.<String>type()));
    }

    /** Retires those again whom this replica has retired and of whom more has come to light since, and the one before it in its storage. */
    void followUp() {
        VersionVector version = state.shortVersion();
        List<ReplicaId> again = version.origins().stream()
                .filter(origin -> state.retirements().isOutdated(origin, state.id(), version.get(origin)))
                .toList();
        again.forEach(this::retireOne);
        ReplicaId gone = predecessor;
        VersionVector heard = counters.peerVersion();
        if (gone != null && !heard.isEmpty() && state.version().covers(heard)) {
            predecessor = null;
            retire(gone);
        }
    }

    /* Not before the version covers it: then it also has the incarnations that there may have been since. The last word as the one
     * before is what that one has made, which nobody else knows for sure. */
    private void goOnIfRetired() {
        ReplicaId before = state.id();
        if (state.retirements().contains(before) && state.retirements().isCovered(before, state.version())) {
            become(nextIncarnation());
            retireOne(before);
        }
    }

    private ReplicaId nextIncarnation() {
        ReplicaId next = state.id().nextIncarnation();
        for (ReplicaId known : state.version().origins()) {
            if (known.id() == next.id() && known.incarnation() >= next.incarnation()) {
                next = known.nextIncarnation();
            }
        }
        return next;
    }

    private void goOnAs(ReplicaId next, long lastEvent) {
        state.become(next, lastEvent);
        lastEventAtFirst = lastEvent;
    }

    /* the identity is kept before any event bears it */
    private void become(ReplicaId next) {
        ReplicaId before = state.id();
        long lastEvent = state.lastEvent();
        state.become(next, 0);
        try {
            journal.beginAnew(state);
        } catch (LimitExceededException refusal) {
            state.become(before, lastEvent);
            throw refusal;
        }
        lastEventAtFirst = 0;
        counters.add(Metric.IDENTITIES);
        LOGGER.log(
                Level.WARNING,
                "replica {0} goes on as {1}, with all its data: it was retired, or another replica has its identity",
                before,
                next);
    }
}
