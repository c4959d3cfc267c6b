// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.EventRenaming;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.map.LeaseKeeper;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.message.Stamps;
import org.crdt4j.replica.store.DotLimit;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ObjectContext;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.Openings;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.RetirementTable;
import org.crdt4j.replica.types.TypeRow;
import org.crdt4j.replica.types.TypeRows;
import org.jspecify.annotations.Nullable;

/**
 * The events that a replica has made since its storage was opened, and that no peer is known to have. If the storage is a restored backup, peers
 * know other events under these numbers. The events are then moved to a new replica ID, so that both histories are kept. Guarded by the replica's
 * lock.
 *
 * <p>They include those of earlier openings, as long as the storage has their records.
 */
public final class UnconfirmedEvents {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    /* these bound the memory of a replica that has no peers */
    private static final int MAX_OBJECTS = 100_000;
    private static final int MAX_DOTS = 500_000;

    /* The kinds of note in the storage. A note is a message without rows, which older versions ignore; its version has the last event concerned. */
    private static final int CONFIRMED = 0;
    private static final int SENT = 1;

    /**
     * An object before its first change.
     *
     * @param event this replica's last event on it
     * @param content its content, from which a counter splits its total; null if it was too large or is not needed
     */
    private record Before(long event, @Nullable Object content) {}

    private final ReplicaState state;
    private final Journal journal;

    /* by the first event of each opening, the objects that it has changed */
    private NavigableMap<Long, Map<ObjectEntry<?, ?, ?>, Before>> changed = Collections.emptyNavigableMap();

    private BooleanSupplier isPushing = () -> false;
    private long firstOfThisOpening;

    /* an opening whose first event is above this has sent nothing that a peer's version could cover */
    private long sentUpTo;

    private boolean isReplaying;
    private int objects;
    private int dots;

    /* why the events could not be moved, although their numbers are known to be reused */
    private @Nullable String obstacle;

    public UnconfirmedEvents(ReplicaState state, Journal journal) {
        this.state = state;
        this.journal = journal;
    }

    /** Replays a stored message, and finds the unconfirmed events of earlier openings in it. */
    void restore(Message message, Consumer<Message> protocol) {
        if (message instanceof Message.Rows note
                && note.rows().isEmpty()
                && note.answer().equals(Message.AnswerId.NONE)) {
            long event = note.header().get(state.id());
            sentUpTo = Math.max(sentUpTo, event);
            drop(note.index() == CONFIRMED ? event : 0);
            return;
        }
        if (message instanceof Message.AnyPush push && push.origin().equals(state.id())) {
            if (Stamps.tagOf(push) == Stamps.UNKNOWN) {
                end(); // an older version has run since, and has noted nothing
            } else if (Stamps.isFirst(push) && state.replicaId().openings() > 0) {
                open(push.first());
            }
            isReplaying = true;
        }
        try {
            protocol.accept(message);
        } finally {
            isReplaying = false;
        }
    }

    /**
     * Starts after the content of a storage was restored.
     *
     * @param hasSinks whether an event that is made now is pushed
     */
    void begin(BooleanSupplier hasSinks) {
        isPushing = hasSinks;
        firstOfThisOpening = state.replicaId().lastEvent() + 1;
        sentUpTo = Math.min(sentUpTo, firstOfThisOpening - 1);
        open(firstOfThisOpening);
    }

    private void open(long first) {
        if (changed.isEmpty()) {
            changed = new TreeMap<>();
        }
        changed.put(first, new HashMap<>());
        if (changed.size() > Openings.MAX_KEPT) {
            drop(changed.firstKey());
        }
        state.visibility().watch(this::beforeChange);
    }

    private void beforeChange(ObjectEntry<?, ?, ?> entry) {
        long applied = state.received().contiguous(state.id());
        boolean isLocal = state.replicaId().isUpdating() || state.replicaId().lastEvent() > applied;
        Map<ObjectEntry<?, ?, ?>, Before> ofOpening = changed.lastEntry().getValue();

        if (isLocal && applied < firstOfThisOpening && ofOpening.isEmpty() && isSent(firstOfThisOpening)) {
            note(SENT, firstOfThisOpening);
        } else if (isLocal && applied < firstOfThisOpening && isPushing.getAsBoolean()) {
            noteSent(true);
        }
        if ((isLocal || isReplaying) && !ofOpening.containsKey(entry)) {
            ofOpening.put(entry, new Before(entry.clock().contiguous(state.id()), earlierContent(entry)));
            if (++objects > MAX_OBJECTS) {
                end();
            }
        }
    }

    /* keeping a large store would double its heap, since the next edit copies it */
    private @Nullable Object earlierContent(ObjectEntry<?, ?, ?> entry) {
        if (TypeRows.of(entry.crdt()).form() == TypeRow.Form.RUNNING_TOTALS) {
            return entry.content();
        }
        int count = entry instanceof DottedEntry<?, ?, ?> dotted
                ? DotLimit.count(state.settings().batchLimits().partDots(), dotted::forEachVisibleDot)
                : -1;
        if (count < 0 || dots + count > MAX_DOTS) {
            return null;
        }
        dots += count;
        return entry.content();
    }

    private void note(int kind, long event) {
        Message note = new Message.Rows(Message.AnswerId.NONE, kind, VersionVector.of(state.id(), event), List.of());
        journal.append(() -> state.codec().encode(MessageFormat.INSTANCE, note));
    }

    /* forgets the openings that begin at or before an event */
    private void drop(long event) {
        if (isOpen()) {
            changed.headMap(event, true).clear();
        }
        if (changed.isEmpty()) {
            objects = 0;
            dots = 0;
            state.visibility().watch(null);
        }
    }

    /** Ends it, because the replica ID changes or the events can no longer be moved. */
    void end() {
        drop(Long.MAX_VALUE);
    }

    /** Records that a peer has the events up to a number, or is about to get them. They must then stay where they are. */
    void confirm(long event) {
        if (existBefore(event + 1)) {
            note(CONFIRMED, event);
        }
        drop(event);
    }

    /**
     * Records the version of a peer that has none of the events.
     *
     * @param known its entry for this replica
     * @param isPull whether the peer requests what it lacks
     */
    void noteUnaware(long known, boolean isPull) {
        long last = state.replicaId().lastEvent();
        if ((isPull && existBefore(last + 1)) || (isPushing.getAsBoolean() && known == changed.firstKey() - 1)) {
            confirm(last + 1);
        }
    }

    /** Records that the events may be sent in an answer, which is made on demand and so may include later ones. */
    public void noteAnswer() {
        noteSent(existBefore(Long.MAX_VALUE));
    }

    private void noteSent(boolean isWorthStoring) {
        if (isOpen() && !isSent(firstOfThisOpening)) {
            sentUpTo = firstOfThisOpening;
            if (isWorthStoring) {
                note(SENT, sentUpTo);
            }
        }
    }

    /** Whether the next event would be unconfirmed. */
    boolean isOpen() {
        return !changed.isEmpty();
    }

    long firstOfThisOpening() {
        return firstOfThisOpening;
    }

    /** Whether there is an unconfirmed event below a number. */
    public boolean existBefore(long event) {
        return isOpen()
                && changed.firstKey() < event
                && changed.firstKey() <= state.replicaId().lastEvent();
    }

    /** Whether an event is unconfirmed and the first of its opening. */
    boolean beginAt(long event) {
        return event <= state.replicaId().lastEvent() && changed.containsKey(event);
    }

    /** Whether the first event of an opening may have been sent. */
    boolean isSent(long first) {
        return first <= sentUpTo;
    }

    /** Whether a push of a peer may refer to an event. If so, the event counts as confirmed: moving it would carry that reference along. */
    boolean admitReferenceTo(long event) {
        if (firstOfThisOpening == 0) { // the push is being replayed
            drop(event);
        } else if (isUnsentUpTo(event)) {
            return false;
        } else if (existBefore(event + 1)) {
            confirm(event);
        }
        return true;
    }

    /* whether there are events up to a number that no version of a peer should cover, because the first of them was never sent */
    private boolean isUnsentUpTo(long event) {
        Long first = isOpen() ? changed.higherKey(sentUpTo) : null;
        return first != null && first <= Math.min(event, state.replicaId().lastEvent());
    }

    /** Whether there are events that no version of a peer should cover. */
    public boolean areUnsent() {
        return isUnsentUpTo(Long.MAX_VALUE);
    }

    /** Refuses all peers once moving the events has failed. They would otherwise spread, and split the cluster. */
    void checkNotStuck() {
        if (obstacle != null) {
            throw new DuplicateReplicaException(obstacle);
        }
    }

    /** Returns the refusal of a message that proves a fork, but does not show in which opening it began. */
    DuplicateReplicaException undecided() {
        return new DuplicateReplicaException("the storage of replica " + state.id() + " is an earlier state: a peer"
                + " knows other events under its numbers. It repairs this when it exchanges digests with that peer,"
                + " or imports its export");
    }

    /** Returns the number of the first unconfirmed event, while it {@link #isOpen}. */
    long first() {
        return changed.firstKey();
    }

    /** Returns a version without the events of this replica from a number on. */
    VersionVector before(VersionVector version, long first) {
        return CausalContext.of(version)
                .minus(events(state.id(), first, state.replicaId().lastEvent()))
                .vector();
    }

    /**
     * Moves the events from the first one of an opening on to another replica ID, under which the replica continues. Every object keeps its value.
     * The old replica ID ends before that event, so that the peers' events under the same numbers count as new.
     *
     * @throws DuplicateReplicaException if an object does not allow that; nothing is changed
     */
    void moveTo(long first, ReplicaId next) {
        checkNotStuck();
        ReplicaId old = state.id();
        EventRenaming renaming = new EventRenaming(new Dot(old, first), next, false);
        if (state.received().floor().get(old) >= first) {
            throw stuck(first, "an object that was deleted and dropped");
        }
        Map<ObjectEntry<?, ?, ?>, ObjectEntry<?, ?, ?>> renamed = new LinkedHashMap<>();
        for (ObjectEntry<?, ?, ?> entry : state.objects().changedSince(before(state.version(), first))) {
            if (entry.clock().contiguous(old) >= first) {
                renamed.put(entry, renamed(entry, earliest(entry, first), renaming));
            }
        }
        long last = state.replicaId().lastEvent();
        end();
        state.received().forget(events(old, first, last));
        state.received().fill(next, last);
        state.received().retirements().rename(renaming.first(), next);
        renamed.forEach((before, after) -> {
            state.history().index().remove(old, before.clock().contiguous(old));
            state.replace(before, after);
        });
        state.history().recent().clear();
        for (AtomicEvents.Event event : List.copyOf(state.history().atomic().all())) {
            if (event.origin().equals(old) && event.last() >= first) {
                state.history().atomic().rename(event, next);
            }
        }
        state.openings().forget(old, first);
        state.replicaId().noteMove();
        state.become(next, last);
    }

    /* The record of an event may be missing: a snapshot or the pieces of a large update can have it. */
    private Before earliest(ObjectEntry<?, ?, ?> entry, long first) {
        return changed.tailMap(first).values().stream()
                .map(ofOpening -> ofOpening.get(entry))
                .filter(before -> before != null && before.event < first)
                .findFirst()
                .orElseThrow(() -> stuck(first, ObjectNames.quoted(entry.name())));
    }

    private DuplicateReplicaException stuck(long first, String object) {
        obstacle = "the storage of replica " + state.id() + " is an earlier state: peers know other events from "
                + first + " on. Its changes of " + object
                + " since it was restored cannot be moved to a new replica ID."
                + " Read what it has written, start it with an empty storage, and write that again";
        state.counters().add(Metric.DIVERGENCES);
        LOGGER.log(Level.ERROR, "{0}", obstacle);
        return new DuplicateReplicaException(obstacle);
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> renamed(
            ObjectEntry<T, D, C> entry, Before before, EventRenaming renaming) {
        ReplicaId old = renaming.first().replica();
        long last = entry.clock().contiguous(old);
        MutableCausalContext clock =
                new MutableCausalContext(entry.clock().snapshot().minus(events(old, before.event + 1, last)));
        clock.fill(renaming.next(), last);
        try {
            EventRenaming ofContent = ObjectNames.isInternal(entry.name()) ? renaming.withTexts() : renaming;
            Object content = entry.content();
            Object moved = content instanceof RetirementTable retirements
                    ? retirements.renamed(renaming.first(), renaming.next())
                    : ofContent.of(content, before.content);
            ObjectEntry<T, D, C> renamed = entry.with(moved, new ObjectContext(state, clock));
            renamed.raiseFloor(entry.floor());
            LeaseKeeper.passOn(entry.crdt(), renamed.crdt(), true);
            return renamed;
        } catch (EventRenaming.Unsupported | ArithmeticException failure) {
            throw stuck(renaming.first().counter(), ObjectNames.quoted(entry.name()));
        }
    }

    private static CausalContext events(ReplicaId origin, long low, long high) {
        return new CausalContext.Builder().add(origin, low, high).build();
    }
}
