// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.replica.InitialContent;
import org.crdt4j.replica.OwnChanges;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.replica.Withdrawal;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.loaded.DeviceLog;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * Takes the changes of one space that the rule of a server has refused out of that space, and sets them aside. The server has stored nothing
 * of such an upload, so the next one brings the rest. Changes that the server may take later are left to {@link Obstacles}. The queue of its track owns it.
 */
final class RefusedChanges {

    private record Withdrawn(CausalContext events, SyncReason reason) {}

    /** Whether the present upload has the changes as they were made, so that the server can name single ones. */
    boolean isAsMade;

    /** Whether the present upload has nothing but what the server has lost. */
    boolean bringsBackOnly;

    /* own events that are known to have no content of the user */
    private CausalContext emptied = CausalContext.empty();

    /** Records how an upload is made that leads from the version of the server to that of the device. */
    void planned(Track track, VersionVector server, VersionVector version, boolean hasChangesAsMade) {
        isAsMade = hasChangesAsMade;
        VersionVector confirmed = track.cursor.signed().version();
        bringsBackOnly = !server.covers(confirmed)
                && emptied.covers(CausalContext.of(version).minus(CausalContext.of(confirmed.join(server))));
    }

    /**
     * Takes the refusal of a part of an upload. Returns false if the space had to leave the device.
     *
     * @param named the changes that the server has named as the cause; perhaps none
     */
    boolean take(Client client, Track track, VersionVector server, List<Frame.RefusedEvents> named, SyncReason reason) {
        if (!named.isEmpty() && reason.kind() == SyncReason.Kind.RULE) {
            track.form = UploadForm.USUAL;
            return takeOfRule(client, track, server, named);
        } else if (!named.isEmpty() && !isAsMade && track.form == UploadForm.USUAL) {
            track.form = UploadForm.AS_MADE;
            track.dropUpload();
            return true;
        }
        Obstacles.Outcome outcome = named.isEmpty() || !isAsMade
                ? Obstacles.Outcome.INSEPARABLE
                : withObstacles(
                        client,
                        track,
                        server,
                        found -> found.holdBack(named.get(0).events(), reason));
        if (outcome == Obstacles.Outcome.LEFT || track.form == UploadForm.STATE) {
            track.refuse(reason);
        } else {
            track.form = outcome == Obstacles.Outcome.INSEPARABLE ? UploadForm.STATE : track.form;
            track.dropUpload();
        }
        return true;
    }

    /* The changes of other objects come first. The next upload then shows whether the rule still refuses the initial content. */
    private boolean takeOfRule(Client client, Track track, VersionVector server, List<Frame.RefusedEvents> refused) {
        /* This leaves out content that the device has dropped for that of the server. It is taken once nothing else is refused. */
        CausalContext content = refused.stream()
                .map(Frame.RefusedEvents::events)
                .filter(events -> isAsMade && hasInitialEvents(events))
                .filter(events -> events.origins().stream()
                        .filter(InitialContent::isInitial)
                        .allMatch(InitialContent::isContent))
                .reduce(CausalContext.empty(), CausalContext::join);
        CausalContext onContent = content.isEmpty()
                ? content
                : withObstacles(client, track, server, found -> found.besideInitialContent(content));
        List<Frame.RefusedEvents> others = refused.stream()
                .filter(each -> !isAsMade || !(hasInitialEvents(each.events()) || onContent.covers(each.events())))
                .toList();
        if (!others.isEmpty()) {
            return withdraw(client, track, others);
        }
        SyncReason reason = reasonOf(refused.get(0));
        if (withObstacles(client, track, server, found -> found.holdBack(content, reason))
                == Obstacles.Outcome.HELD_BACK) {
            track.dropUpload();
        } else {
            track.refuse(reason);
        }
        return true;
    }

    private static boolean hasInitialEvents(CausalContext events) {
        return events.origins().stream().anyMatch(InitialContent::isInitial);
    }

    private static <R> R withObstacles(Client client, Track track, VersionVector server, Function<Obstacles, R> step) {
        return client.spaces.use(
                track.space,
                loaded -> ReplicaLog.of(loaded.replica())
                        .atomically(() -> step.apply(new Obstacles(client, track, loaded, server))));
    }

    /* Withdraws what a rule has refused, with the changes that depend on it. Returns false if the space had to leave the device for that. */
    private boolean withdraw(Client client, Track track, List<Frame.RefusedEvents> refused) {
        SyncReason first = reasonOf(refused.get(0));
        boolean isPartlyStored = !isAsMade && track.doneBytes() > 0;
        track.dropUpload();
        Outcome outcome = client.spaces.use(
                track.space,
                loaded -> ReplicaLog.of(loaded.replica())
                        .atomically(
                                () -> isPartlyStored ? Outcome.NOT_SINGLY : setAside(client, track, loaded, refused)));
        if (outcome == Outcome.NOT_SINGLY) {
            client.tracks.drop(track, SpaceHost.Cause.ASKED, first);
            track.receipts.failDropped();
        } else if (outcome == Outcome.NOT_OWN) {
            track.refuse(first);
        }
        return outcome != Outcome.NOT_SINGLY;
    }

    private enum Outcome {
        WITHDRAWN,
        /** The changes are known only as a state. All unsent ones are set aside, and the space is fetched again. */
        NOT_SINGLY,
        /** Other replicas may have the events too. They wait until the server has them or accepts them. */
        NOT_OWN
    }

    /* The work is stored first. If the program ends before the withdrawal is stored, the next refusal replaces that work. */
    private Outcome setAside(Client client, Track track, LoadedSpace loaded, List<Frame.RefusedEvents> refused) {
        CausalContext unsent = unconfirmed(track, loaded);
        List<CausalContext> events =
                isAsMade ? refused.stream().map(Frame.RefusedEvents::events).toList() : List.of(unsent);
        Predicate<CausalContext> isOwn = some -> unsent.covers(some) && isOwn(client, track, some);
        if (unsent.isEmpty() || !events.stream().allMatch(isOwn)) {
            return Outcome.NOT_OWN;
        }
        DeviceLog log = new DeviceLog(client.spaces.deviceStore(), loaded);
        Withdrawal.Plan plan = log.plan(unsent, events, false).orElse(null);
        if (plan == null) {
            return Outcome.NOT_SINGLY;
        } else if (!plan.groups().stream().map(Withdrawal.Group::events).allMatch(isOwn)
                || (plan.replacements().isEmpty() && (isAsMade || emptied.covers(unsent)))) {
            return Outcome.NOT_OWN;
        }
        List<Withdrawn> now = new ArrayList<>();
        for (int index = 0; index < events.size(); index++) {
            Withdrawal.Group group = plan.groups().get(index);
            if (!group.pushes().isEmpty()) {
                now.add(new Withdrawn(group.events(), reasonOf(refused.get(index))));
                client.shelf.keep(
                        track.space,
                        keyOf(group.events()),
                        reasonOf(refused.get(index)),
                        track.cursor.signed().generation(),
                        OwnChanges.ofPushes(
                                loaded.replica(),
                                baseOf(loaded.replica().version(), group.events()),
                                Withdrawal.of(loaded.replica()).alone(group.pushes()),
                                log.sources(client.spaces.settings(), List.of())));
            }
        }
        log.withdraw(plan, client.spaces.settings());
        now.forEach(each -> track.receipts.fail(each.events, each.reason, false));
        now.forEach(each -> track.heldBack.refusedWith(client, track, each.events, each.reason));
        emptied = isAsMade ? emptied : unsent;
        return Outcome.WITHDRAWN;
    }

    private static SyncReason reasonOf(Frame.RefusedEvents refused) {
        return new SyncReason(SyncReason.Kind.RULE, PrintableText.escape(refused.reason()));
    }

    /** Returns the events of a space that no server has confirmed. */
    static CausalContext unconfirmed(Track track, LoadedSpace loaded) {
        return CausalContext.of(loaded.replica().version())
                .minus(CausalContext.of(track.cursor.signed().version()));
    }

    /** Whether this device has made all of some events. */
    static boolean isOwn(Client client, Track track, CausalContext events) {
        return events.origins().stream().allMatch(origin -> client.device.key().owns(track.space, origin));
    }

    /** Returns the key of the work that has some events. */
    static String keyOf(CausalContext events) {
        ReplicaId origin = events.origin(0);
        return "refused " + origin + " " + events.intervals(0)[0];
    }

    /* the version without the events, and without the later ones of their origins */
    private static VersionVector baseOf(VersionVector version, CausalContext events) {
        Map<ReplicaId, Long> base = new HashMap<>();
        version.forEach(base::put);
        events.forEachInterval((origin, first, last) -> base.merge(origin, first - 1, Math::min));
        base.values().removeIf(event -> event == 0);
        return VersionVector.copyOf(base);
    }
}
