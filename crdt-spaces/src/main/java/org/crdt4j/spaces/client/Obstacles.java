// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.InitialContent;
import org.crdt4j.replica.OwnChanges;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.replica.Withdrawal;
import org.crdt4j.spaces.loaded.DeviceLog;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * Takes changes that a server cannot take for now out of the way of the other changes of their space. Events go up in order, so such a change
 * is withdrawn, and is {@linkplain HeldBack held back} as an event of a new identity. It stays in its space as long as it is in nothing's way.
 *
 * <p>Used once, by the client's queue, under the lock of the replica.
 */
final class Obstacles {

    /** What has become of some changes. */
    enum Outcome {
        /** The other changes can go up now. */
        HELD_BACK,
        /** There are no other changes, so they stay in the space. */
        ALONE,
        /** They cannot be separated from the other changes. */
        INSEPARABLE
    }

    private final Client client;
    private final Track track;
    private final LoadedSpace loaded;

    /** What the server lacks; empty if that is known only as a state. */
    final List<Withdrawal.Change> unsent;

    /** Looks at the changes that a server with some version lacks. */
    Obstacles(Client client, Track track, LoadedSpace loaded, VersionVector server) {
        this.client = client;
        this.track = track;
        this.loaded = loaded;
        unsent = Withdrawal.of(loaded.replica())
                .unsent(server, UploadParts.largest(client), () -> client.spaces.storedMessages(track.space));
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
        named.stream().filter(Obstacles::isInitialContent).forEach(change -> track.heldBack.refused(change, reason));
        CausalContext own = besideInitialContent(refused);
        if (own.isEmpty()) {
            return named.isEmpty() ? Outcome.INSEPARABLE : Outcome.HELD_BACK;
        }
        boolean isInTheWay = unsent.stream()
                .anyMatch(change -> !change.objects().isEmpty()
                        && !own.covers(change.events())
                        && !track.heldBack.isRefused(change));
        try {
            return withdraw(own, reason, isInTheWay);
        } catch (IncompatibleTypeException writtenByAnotherVersion) {
            return Outcome.INSEPARABLE;
        }
    }

    private Outcome withdraw(CausalContext events, SyncReason reason, boolean isInTheWay) {
        CausalContext unconfirmed = RefusedChanges.unconfirmed(track, loaded);
        DeviceLog log = new DeviceLog(client.spaces.deviceStore(), loaded);
        Withdrawal.Plan plan = unconfirmed.covers(events)
                ? log.plan(unconfirmed, List.of(events)).orElse(null)
                : null;
        if (plan == null
                || plan.replacements().isEmpty()
                || !RefusedChanges.isOwn(client, track, plan.groups().get(0).events())) {
            return Outcome.INSEPARABLE;
        }
        List<Withdrawal.Repetition> repetitions = log.repeat(
                        plan,
                        client.spaces.settings(),
                        () -> client.device.identity(
                                track.space, ThreadLocalRandom.current().nextLong()))
                .orElse(null);
        if (repetitions == null) {
            return Outcome.INSEPARABLE;
        } else if (!isInTheWay && !repetitions.isEmpty()) {
            return Outcome.ALONE;
        }
        keep(repetitions, reason, log.sources(client.spaces.settings(), List.of()));
        log.withdraw(plan, client.spaces.settings());
        List<byte[]> openings =
                repetitions.stream().map(Withdrawal.Repetition::opening).toList();
        boolean unused = loaded.addMessages(stored -> {
            ReplicaLog.of(loaded.replica()).replay(openings);
            stored.addAll(openings);
        });
        return Outcome.HELD_BACK;
    }

    /* The work is stored first. If the program ends before the withdrawal is stored, the next attempt replaces that work. */
    private void keep(List<Withdrawal.Repetition> repetitions, SyncReason reason, OwnChanges.Sources sources) {
        Map<String, OwnChanges> pieces = new LinkedHashMap<>();
        for (Withdrawal.Repetition each : repetitions) {
            OwnChanges read = OwnChanges.ofPushes(loaded.replica(), each.from(), List.of(each.push()), sources);
            pieces.put(
                    RefusedChanges.keyOf(each.withdrawn()),
                    new OwnChanges(each.from(), each.to(), read.objects(), read.messages(), read.surroundings()));
        }
        client.shelf.holdBack(track.space, reason, track.cursor.signed().generation(), pieces);
        repetitions.forEach(each -> track.heldBack.withdrawn(each, reason));
    }
}
