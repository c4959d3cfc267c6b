// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.identity;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.store.DotLimit;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectContext;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.Retirements;
import org.jspecify.annotations.Nullable;

/**
 * The events that a replica makes after its storage was opened and before a peer has sent its version. If the storage is a restored
 * backup, peers know other events under these numbers. The events are then moved to a new identity, so that both histories are kept.
 * Guarded by the replica's lock.
 */
public final class UnconfirmedEvents {

    /* these bound the memory of a replica that has no peers */
    private static final int MAX_OBJECTS = 100_000;
    private static final int MAX_DOTS = 500_000;

    /**
     * An object before its first change.
     *
     * @param entry the object
     * @param event this replica's last event on it
     * @param content its content, from which a counter splits its total; null if it was too large or is not needed
     */
    private record Before(
            ObjectEntry<?, ?, ?> entry,
            long event,
            @Nullable Object content) {}

    private final ReplicaState state;
    private final Map<String, Before> changed = new LinkedHashMap<>();

    /* the first event after the opening; null once the numbers are confirmed */
    private @Nullable Dot first;

    private int dots;
    private boolean isFirstSent;

    /* why the events could not be moved, although their numbers are known to be reused */
    private @Nullable String obstacle;

    public UnconfirmedEvents(ReplicaState state) {
        this.state = state;
    }

    /**
     * Starts after the content of a storage was restored.
     *
     * @param isPushing whether an event that is made now is pushed
     */
    public void begin(BooleanSupplier isPushing) {
        Dot next = new Dot(state.id(), state.identity().lastEvent() + 1);
        first = next;
        state.visibility().watch(entry -> {
            isFirstSent |= isPushing.getAsBoolean() && !state.received().covers(next);
            remember(entry);
        });
    }

    private void remember(ObjectEntry<?, ?, ?> entry) {
        Before known = changed.get(entry.name());
        if (obstacle != null || (known != null && known.entry == entry)) {
            return;
        }
        changed.put(entry.name(), new Before(entry, entry.clock().contiguous(state.id()), earlierContent(entry)));
        if (changed.size() > MAX_OBJECTS) {
            end();
        }
    }

    /** Records that an empty object was dropped. Its events are then in the floor, where they cannot be moved. */
    public void dropped(ObjectEntry<?, ?, ?> entry) {
        if (first != null && obstacle == null && entry.clock().contiguous(state.id()) >= first.counter()) {
            end();
        }
    }

    /* keeping a large store would double its heap, since the next edit copies it */
    private @Nullable Object earlierContent(ObjectEntry<?, ?, ?> entry) {
        Object crdt = entry.crdt();
        if (crdt instanceof GrowOnlyCounter || crdt instanceof PnCounter || crdt instanceof BoundedCounter) {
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

    /** Ends it: the numbers are confirmed, or the events can no longer be moved. */
    public void end() {
        first = null;
        changed.clear();
        state.visibility().watch(null);
    }

    /** Whether no peer has confirmed the numbers yet. */
    public boolean isOpen() {
        return first != null;
    }

    /** Returns the first number after the opening, while it {@link #isOpen}. */
    public long first() {
        return Objects.requireNonNull(first).counter();
    }

    /** Records that the events may have been sent in an answer. */
    public void noteAnswer() {
        isFirstSent = true;
    }

    /** Whether there are events, and the first one was never sent, so that no version of a peer should cover any. */
    public boolean areUnsent() {
        return exist() && !isFirstSent;
    }

    /**
     * Refuses a peer that knows these numbers, once moving the events has failed. Otherwise the histories would mix as soon as this one is longer.
     *
     * @param known the last event of this replica in the peer's version
     */
    public void checkSeparate(long known) {
        if (obstacle != null && known >= first()) {
            throw new DuplicateReplicaException(obstacle);
        }
    }

    /** Returns a version without the events. */
    public VersionVector without(VersionVector version) {
        return CausalContext.of(version).minus(numbers()).vector();
    }

    /** Returns the numbers of the events, if they {@link #exist}. */
    CausalContext numbers() {
        return events(state.id(), first(), state.identity().lastEvent());
    }

    /** Whether there are events that can still be moved to another identity. */
    public boolean exist() {
        return first != null && state.identity().lastEvent() >= first.counter();
    }

    /**
     * Moves the events to another identity, under which the replica continues. Every object keeps its value. The old identity ends where
     * the storage was opened, so that the peers' events under the same numbers count as new.
     *
     * @throws DuplicateReplicaException if an object does not allow that; nothing is changed
     */
    public void moveTo(ReplicaId next) {
        Dot from = Objects.requireNonNull(first);
        checkSeparate(from.counter());
        ReplicaId old = from.replica();
        Map<ObjectEntry<?, ?, ?>, ObjectEntry<?, ?, ?>> renamed = new LinkedHashMap<>();
        for (Before before : changed.values()) {
            if (before.entry.clock().contiguous(old) >= from.counter()) {
                renamed.put(before.entry, renamed(before.entry, before, new Renaming(from, next)));
            }
        }
        long last = state.identity().lastEvent();
        end();
        state.received().forget(events(old, from.counter(), last));
        state.received().fill(next, last);
        renamed.forEach((before, after) -> {
            state.history().index().remove(old, before.clock().contiguous(old));
            state.replace(before, after);
        });
        state.history().recent().clear();
        for (AtomicEvents.Event event : List.copyOf(state.history().atomic().all())) {
            if (event.origin().equals(old) && event.last() >= from.counter()) {
                state.history().atomic().rename(event, next);
            }
        }
        state.become(next, last);
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> renamed(
            ObjectEntry<T, D, C> entry, Before before, Renaming renaming) {
        ReplicaId old = renaming.first().replica();
        long last = entry.clock().contiguous(old);
        MutableCausalContext clock =
                new MutableCausalContext(entry.clock().snapshot().minus(events(old, before.event + 1, last)));
        clock.fill(renaming.next(), last);
        try {
            if (entry.name().equals(Retirements.OBJECT)) { // a retirement names its own event
                throw new Renaming.Unsupported();
            }
            ObjectEntry<T, D, C> renamed =
                    entry.with(renaming.of(entry.content(), before.content), new ObjectContext(state, clock));
            renamed.raiseFloor(entry.floor());
            return renamed;
        } catch (Renaming.Unsupported | ArithmeticException failure) {
            obstacle = "the storage of replica " + old + " is an earlier state: peers know other events from "
                    + renaming.first().counter() + " on. Its changes of '" + entry.name() + "' since it was opened"
                    + " cannot be moved to a new identity. Read what it has written, start it with an empty storage,"
                    + " and write that again";
            throw new DuplicateReplicaException(obstacle);
        }
    }

    private static CausalContext events(ReplicaId origin, long low, long high) {
        return new CausalContext.Builder().add(origin, low, high).build();
    }
}
