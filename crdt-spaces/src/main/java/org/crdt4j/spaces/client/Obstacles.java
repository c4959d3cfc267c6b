// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.InitialContent;
import org.crdt4j.replica.OwnChanges;
import org.crdt4j.replica.Withdrawal;
import org.crdt4j.spaces.loaded.DeviceLog;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Takes changes that a server cannot take for now out of the way of the other changes of their space. Events go up in order, so such a change
 * is withdrawn and made again as an event of a new identity, which is {@linkplain HeldBack held back}.
 *
 * <p>The repetition is in the space, so the user removes or overwrites its values like any others. A server cannot take a change that refers to
 * it. So it is then withdrawn in its turn, together with the changes that depend on it, and only what is left of them is made again.
 *
 * <p>Used once, by the queue of its track, under the lock of the replica.
 */
final class Obstacles {

    /** What has become of some changes. */
    enum Outcome {
        /** Something has changed, so the upload has to be planned again. */
        HELD_BACK,
        /** They stay as they are for now: there are no other changes, or another program is holding them back. */
        LEFT,
        /** They cannot be separated from the other changes. */
        INSEPARABLE
    }

    private final Client client;
    private final Track track;
    private final LoadedSpace loaded;

    /** The work that is held back or discarded, and of which the server has nothing. */
    final List<Work> held;

    /** What else the server lacks; empty if that is known only as a state. */
    final List<Withdrawal.Change> unsent;

    /** Looks at the changes that a server with some version lacks. */
    Obstacles(Client client, Track track, LoadedSpace loaded, VersionVector server) {
        this.client = client;
        this.track = track;
        this.loaded = loaded;
        held = client.shelf.inSpace(track.space).stream()
                .filter(work -> loaded.replica().version().covers(work.end()))
                .filter(work -> server.get(work.identity()) == 0 && !track.heldBack.isLost(work))
                .toList();
        Set<String> repeated = new HashSet<>();
        held.forEach(work -> repeated.addAll(work.objects()));
        unsent = Withdrawal.of(loaded.replica())
                .unsent(beyond(server, held), UploadParts.largest(client), repeated, this::stored);
    }

    private List<byte[]> stored() {
        return client.spaces.storedMessages(track.space);
    }

    /** Returns the version of a server as if it had some work that is held back. */
    static VersionVector beyond(VersionVector server, List<Work> held) {
        return held.stream()
                .map(work -> VersionVector.of(work.identity(), work.end().get(work.identity())))
                .reduce(server, VersionVector::join);
    }

    /** Whether an unsent change refers to some work. */
    boolean isBuiltOn(Work work) {
        ReplicaId identity = work.identity();
        return unsent.stream().anyMatch(change -> change.buildsOn().contains(identity));
    }

    static CausalContext eventsOf(List<Withdrawal.Change> changes) {
        MutableCausalContext events = new MutableCausalContext();
        changes.forEach(change -> events.addAll(change.events()));
        return events.snapshot();
    }

    private static boolean isInitialContent(Withdrawal.Change change) {
        return InitialContent.isContent(change.events().origin(0));
    }

    /** Returns some events without those of initial content, and with all other changes of the objects of that content. */
    CausalContext besideInitialContent(CausalContext events) {
        Set<String> initialised = new HashSet<>();
        unsent.stream()
                .filter(change -> events.covers(change.events()) && isInitialContent(change))
                .forEach(change -> initialised.addAll(change.objects()));
        return eventsOf(unsent.stream()
                .filter(change -> events.covers(change.events())
                        ? !isInitialContent(change)
                        : !Collections.disjoint(change.objects(), initialised))
                .toList());
    }

    /** Holds back the changes with some events, and those that depend on them. */
    Outcome holdBack(CausalContext refused, SyncReason reason) {
        List<Withdrawal.Change> named = unsent.stream()
                .filter(change -> refused.covers(change.events()))
                .toList();
        /* Other devices may have the same initial events, so these are never withdrawn. They need not be, since each has its own identity. */
        named.stream()
                .filter(Obstacles::isInitialContent)
                .forEach(change -> track.heldBack.refused(track, change, reason));
        CausalContext own = besideInitialContent(refused);
        if (own.isEmpty()) {
            return named.isEmpty() ? Outcome.INSEPARABLE : Outcome.HELD_BACK;
        }
        boolean isInTheWay = !held.isEmpty()
                || unsent.stream()
                        .anyMatch(change -> !change.objects().isEmpty()
                                && !own.covers(change.events())
                                && !track.heldBack.isRefused(change));
        return withdraw(own, reason, isInTheWay);
    }

    /** Returns the work that was discarded, and the work that unsent changes refer to. */
    List<Work> inTheWay() {
        return held.stream()
                .filter(work -> work.isDiscarded() || isBuiltOn(work))
                .toList();
    }

    /** Withdraws one or more pieces of work that are {@linkplain #inTheWay in the way}. */
    Outcome withdrawAgain(List<Work> pieces) {
        List<Work> empty = pieces.stream().filter(this::isWithdrawnAlready).toList();
        empty.forEach(work -> track.heldBack.lost(track, work, work.reason()));
        Outcome outcome =
                empty.isEmpty() ? withdraw(eventsOfWork(pieces), pieces.get(0).reason(), true) : Outcome.HELD_BACK;
        List<Work> discarded = pieces.stream().filter(Work::isDiscarded).toList();
        if (outcome != Outcome.INSEPARABLE || discarded.isEmpty()) {
            return outcome;
        }
        Client.LOGGER.log(
                Level.WARNING,
                "discarded work of space ''{0}'' cannot be separated from the other changes, and is held back again: call reset() to give it up",
                track.space);
        discarded.forEach(work -> client.shelf.describe(work.in(Work.Place.HELD_BACK)));
        return Outcome.HELD_BACK;
    }

    private static CausalContext eventsOfWork(List<Work> pieces) {
        return pieces.stream().map(Work::events).reduce(CausalContext.empty(), CausalContext::join);
    }

    private Outcome withdraw(CausalContext events, SyncReason reason, boolean isInTheWay) {
        byte[] turn = client.shelf.turn();
        if (client.shelf.followOthers(track.space)) {
            return Outcome.HELD_BACK;
        } else if (track.heldBack.awaitsOtherProgram(
                client, track, loaded.replica().version())) {
            return Outcome.LEFT;
        }
        try {
            return repeat(events, reason, isInTheWay, turn);
        } catch (IncompatibleTypeException writtenByAnotherVersion) {
            return Outcome.INSEPARABLE;
        }
    }

    private boolean isWithdrawnAlready(Work work) {
        Withdrawal withdrawal = Withdrawal.of(loaded.replica());
        return withdrawal
                .pushOf(work.identity(), this::stored)
                .filter(withdrawal::isReplacement)
                .isPresent();
    }

    private Outcome repeat(CausalContext events, SyncReason reason, boolean isInTheWay, byte @Nullable [] turn) {
        CausalContext unconfirmed = RefusedChanges.unconfirmed(track, loaded);
        DeviceLog log = new DeviceLog(client.spaces.deviceStore(), loaded);
        Withdrawal.Plan plan = unconfirmed.covers(events)
                ? log.plan(unconfirmed, List.of(events), true).orElse(null)
                : null;
        if (plan == null
                || plan.replacements().isEmpty()
                || !RefusedChanges.isOwn(client, track, plan.groups().get(0).events())) {
            return Outcome.INSEPARABLE;
        }
        List<Work> along = held.stream()
                .filter(work -> plan.groups().get(0).events().covers(work.events()))
                .toList();
        List<Work> discarded = along.stream().filter(Work::isDiscarded).toList();
        List<Withdrawal.Repetition> repetitions = log.repeat(
                        plan,
                        eventsOfWork(discarded),
                        client.spaces.settings(),
                        () -> client.device.identity(
                                track.space, ThreadLocalRandom.current().nextLong()))
                .orElse(null);
        if (repetitions == null) {
            return Outcome.INSEPARABLE;
        } else if (!isInTheWay && !repetitions.isEmpty()) {
            return Outcome.LEFT;
        } else if (!keep(repetitions, reason, along, log.sources(client.spaces.settings(), List.of()), turn)) {
            return Outcome.HELD_BACK;
        }
        log.withdraw(plan, repetitions.stream().map(Withdrawal.Repetition::push).toList(), client.spaces.settings());
        discarded.forEach(work -> track.heldBack.lost(track, work, work.reason()));
        return Outcome.HELD_BACK;
    }

    /* The work is stored first. If the program ends before the withdrawal is stored, the next attempt replaces that work. */
    private boolean keep(
            List<Withdrawal.Repetition> repetitions,
            SyncReason reason,
            List<Work> along,
            OwnChanges.Sources sources,
            byte @Nullable [] turn) {
        List<Work> replaced = along.stream().filter(Work::isHeldBack).toList();
        List<Shelf.Piece> pieces = new ArrayList<>();
        for (Withdrawal.Repetition each : repetitions) {
            SyncReason why = replaced.stream()
                    .filter(work -> each.withdrawn().covers(work.events()))
                    .map(Work::reason)
                    .findFirst()
                    .orElse(reason);
            OwnChanges read = OwnChanges.ofPushes(loaded.replica(), each.from(), List.of(each.push()), sources);
            pieces.add(new Shelf.Piece(
                    RefusedChanges.keyOf(each.withdrawn()),
                    why,
                    new OwnChanges(each.from(), each.to(), read.objects(), read.messages(), read.surroundings())));
        }
        boolean isKept =
                client.shelf.holdBack(turn, track.space, track.cursor.signed().generation(), pieces, replaced);
        if (isKept) {
            track.heldBack.withdrawn(track, repetitions);
        }
        return isKept;
    }
}
