// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.exchange.Waiters;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.message.Opening;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.Retirements;
import org.crdt4j.replica.upkeep.Upkeep;
import org.crdt4j.replica.write.ReplicaLock;
import org.crdt4j.replica.write.Updates;
import org.jspecify.annotations.Nullable;

/** Retires other replicas, and gives this one a new replica ID when it was retired or duplicated. Guarded by the replica's lock. */
public final class RetirementCoordinator implements Upkeep {

    /* The events of an old replica ID keep their numbers everywhere, so nothing counts twice, and a peer that lacks some gets them with a
     * normal answer. Only a replica that still uses a retired replica ID is refused.
     *
     * What a node does by itself is provisional, since the replica may only be cut off: its entry leaves the versions, and nothing else
     * changes. Its next event brings the entry back. */

    /* Two replicas with one replica ID may both detect that, and must not both take the same next one. */
    private static final int FAR = 1 << 20;

    /* Each new replica ID costs a snapshot, and a malicious peer can fake a duplicate in every message. */
    private static final long PAUSE_MILLIS = 60_000;

    /* A storage is new only once, so its first opening needs no random tag. The others have 34 random bits, which take five bytes in a push. */
    private static final long TAG_OF_NEW_STORAGE = 1;
    private static final long MIN_TAG = 1L << 34;

    /* about how often a message names a replica ID: in its version, a clock, a floor and the content */
    private static final int ITEMS_PER_REPLICA_ID = 4;

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    private final ReplicaState state;
    private final UnconfirmedEvents unconfirmed;
    private final ReplicaLock lock;
    private final Updates updates;
    private final Journal journal;
    private final Clock time;
    private final Supplier<ReplicaId> replicaIds;
    private final Handover handover;
    private long pausedUntil = Long.MIN_VALUE;
    private long lastEventAtFirst;
    private int settledFor;
    private boolean hasWarned;
    private boolean hasRefused;

    /* The previous replica ID of this storage after an unclean end, until it is retired. That waits for the first message of a peer:
     * another replica may have this replica ID, which must be detected before the first event. */
    private @Nullable ReplicaId predecessor;

    public RetirementCoordinator(
            ReplicaState state,
            UnconfirmedEvents unconfirmed,
            ReplicaLock lock,
            Waiters waiters,
            Updates updates,
            Journal journal,
            Clock time,
            Supplier<ReplicaId> replicaIds) {
        this.state = state;
        this.unconfirmed = unconfirmed;
        this.lock = lock;
        this.updates = updates;
        this.journal = journal;
        this.time = time;
        this.replicaIds = replicaIds;
        this.handover = new Handover(state, lock, waiters, updates, this::goOnAs, replicaIds, journal.keepsNothing());
    }

    public Handover handover() {
        return handover;
    }

    /** Must be called after recovery, with the replica ID that the storage had, and whether that one is gone if it is not this one. */
    public void opened(@Nullable ReplicaId before, boolean isGone) {
        state.visibility().publish(); // the content of the snapshot is complete
        lastEventAtFirst = state.replicaId().lastEvent();
        boolean isNew = state.id().equals(before) && state.replicaId().openings() == 0;
        if (!isNew) {
            drawTag(lastEventAtFirst + 1);
        } else if (!journal.keepsNothing()) {
            state.openings().begin(TAG_OF_NEW_STORAGE, 1);
        }
        ReplicaId opened = state.id();
        renewIfRetired();
        predecessor = isGone && !state.id().equals(before) ? before : null;
        if (!isNew && before != null && before.id() == opened.id() && opened.equals(state.id())) {
            unconfirmed.begin(updates::hasSinks);
        }
    }

    /* The first event is mixed in, since a simulation may give each opening the same generator. */
    private void drawTag(long first) {
        if (!journal.keepsNothing()) {
            long mixed = replicaIds.get().id() + first * 0x9E37_79B9_7F4A_7C15L;
            state.openings().begin(MIN_TAG | (mixed & (MIN_TAG - 1)), first);
        }
    }

    /**
     * Takes a new replica ID because peers know more events of this one than it has made. Unconfirmed events move to the new replica ID.
     *
     * @throws DuplicateReplicaException the argument, if the replica has made other events since it was opened: it cannot tell which of them
     * peers have
     */
    void leaveReplicaId(DuplicateReplicaException duplicate) {
        long first = unconfirmed.firstOfThisOpening();
        if (unconfirmed.existBefore(first)) {
            throw unconfirmed.undecided();
        } else if (unconfirmed.beginAt(first)) {
            moveEvents(first, List.of());
        } else if (state.replicaId().lastEvent() == lastEventAtFirst && time.millis() >= pausedUntil) {
            pausedUntil = time.millis() + PAUSE_MILLIS;
            become(farIncarnation());
        } else {
            if (!hasRefused) {
                hasRefused = true;
                LOGGER.log(Level.ERROR, "replica {0} refuses a peer: {1}", state.id(), duplicate.getMessage());
            }
            throw duplicate;
        }
    }

    /**
     * Moves the unconfirmed events from a number on to a new replica ID.
     *
     * @param others what is known of the other history. It is recorded at once, so that the moved events cannot come back under their old numbers
     */
    void moveEvents(long first, List<Opening> others) {
        ReplicaId before = state.id();
        unconfirmed.moveTo(first, farIncarnation());
        drawTag(1);
        state.openings().addAll(others);
        journal.replaceAll();
        state.counters().add(Metric.DIVERGENCES);
        state.counters().add(Metric.IDENTITIES);
        LOGGER.log(
                Level.WARNING,
                "the storage of replica {0} is an earlier state, such as a restored backup: peers know later events."
                        + " It continues as {1} and keeps both their changes and its own",
                before,
                state.id());
    }

    private ReplicaId farIncarnation() {
        ReplicaId next = nextIncarnation();
        int further = (int) (replicaIds.get().id() & (FAR - 1));
        return new ReplicaId(next.id(), Math.addExact(next.incarnation(), further));
    }

    /** Retires a replica and its earlier incarnations. */
    public void retire(ReplicaId gone) {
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
        boolean isProvisional =
                state.received().isGone(origin) && !state.received().isRetired(origin);
        if (isProvisional || isInVersion(origin)) {
            write(origin, false);
        }
    }

    /**
     * Provisionally retires the replica IDs of a member without storage that has been absent for long. Thread-safe.
     *
     * @param ended gets each of them under the lock, also those without events
     */
    public void retireAbsent(ReplicaId member, Consumer<ReplicaId> ended) {
        lock.change(() -> {
            for (ReplicaId origin : handover.abandon(member)) {
                if (isInVersion(origin)) {
                    write(origin, true);
                }
                ended.accept(origin);
            }
        });
    }

    /**
     * Provisionally retires the replica IDs that this replica keeps and that have been unused for a time. Thread-safe.
     *
     * @param dropped gets those under the lock that no replica will use again
     */
    public void retireUnused(long millis, Consumer<ReplicaId> dropped) {
        lock.maintaining(() -> {
            new UnusedReplicaIds(state, updates, handover)
                    .review(time.millis(), millis, replicaId -> write(replicaId, true))
                    .forEach(dropped);
            return true;
        });
    }

    /** Provisionally retires the replica ID of the storage that this one is a copy of. */
    public void retireOriginal(ReplicaId original) {
        if (isInVersion(original)) {
            write(original, true);
        }
    }

    private boolean isInVersion(ReplicaId origin) {
        return state.received().shortVersion().get(origin) > 0;
    }

    private void write(ReplicaId origin, boolean isProvisional) {
        var retirement = new Retirements.Retirement(
                origin,
                state.received().contiguous(origin),
                state.id(),
                state.replicaId().lastEvent() + 1,
                isProvisional);
        updates.updateForAnswers(Retirements.in(state.objects()), table -> table.add(retirement));
        settle();
    }

    private void settle() {
        settledFor = state.received().retirements().size();
        if (settledFor > 0) {
            state.history().index().settle(state.received()::isGone);
        }
    }

    /** Retires replicas again if more of their events have appeared since, and retires the previous replica ID of the storage. */
    @Override
    public void beforeDigest() {
        VersionVector version = state.received().shortVersion();
        warnIfMany(version.size() + state.received().retirements().size());
        List<ReplicaId> again = version.origins().stream()
                .filter(origin -> state.received().retirements().isOutdated(origin, state.id(), version.get(origin)))
                .toList();
        again.forEach(this::retireOne);
        settle();
        ReplicaId gone = predecessor;
        VersionVector peerVersion = state.counters().peerVersion();
        if (gone != null && !peerVersion.isEmpty() && state.version().covers(peerVersion)) {
            predecessor = null;
            retire(gone);
        }
    }

    /* retired replica IDs count too, since they stay in the objects that they changed */
    private void warnIfMany(int replicaIdsSoFar) {
        int most = state.codec().limits().maxReplicas();
        if (!hasWarned
                && replicaIdsSoFar > Math.min(most, state.codec().limits().maxItems() / ITEMS_PER_REPLICA_ID) / 2) {
            hasWarned = true;
            LOGGER.log(
                    Level.WARNING,
                    "about {0} replica IDs have changed this data, and synchronisation fails at maxReplicas = {1},"
                            + " or when their entries in one message exceed maxItems. Raise these limits at every replica. To add fewer replica IDs, give processes a storage that they use again,"
                            + " or stop them with leave()",
                    replicaIdsSoFar,
                    most);
        }
    }

    @Override
    public void afterMessage() {
        renewIfRetired();
        if (settledFor != state.received().retirements().size()
                && state.beyond().isEmpty()) {
            settle();
        }
    }

    /* Waits until the version covers the retirement, and so any later incarnations. The last event under the old replica ID states its
     * final event number, which no other replica knows for certain. */
    private void renewIfRetired() {
        ReplicaId before = state.id();
        if (state.received().isRetired(before) && state.received().retirements().isCovered(before, state.version())) {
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
        unconfirmed.end();
        state.become(next, lastEvent);
        lastEventAtFirst = lastEvent;
    }

    /* the replica ID is stored before any event uses it */
    private void become(ReplicaId next) {
        ReplicaId before = state.id();
        long lastEvent = state.replicaId().lastEvent();
        unconfirmed.end();
        state.become(next, 0);
        try {
            journal.writeSnapshot();
        } catch (LimitExceededException refusal) {
            state.become(before, lastEvent);
            throw refusal;
        }
        lastEventAtFirst = 0;
        drawTag(1);
        state.counters().add(Metric.IDENTITIES);
        LOGGER.log(
                Level.WARNING,
                "replica {0} goes on as {1}, with all its data: it was retired, or another replica has its ID",
                before,
                next);
    }
}
