// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Withdrawal;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Sends what the server of one space could not take, once it can: work that {@link Obstacles} has held back, and initial content.
 *
 * <p>Work is uploaded without being put into its space, so an attempt that fails shows nothing to the user. If the server takes it, it comes
 * back with the answer. The client's queue owns this, except where a method says otherwise.
 */
final class HeldBack {

    /* Another program on the same store may have kept work, and not have stored the withdrawal yet. */
    private static final Duration TIME_OF_A_WITHDRAWAL = Duration.ofMinutes(1);

    private record Refused(CausalContext events, Set<String> objects, SyncReason reason) {}

    /* since the start of the client: initial content by its identity, and withdrawn events by the version to which their work leads */
    private final Map<ReplicaId, Refused> initial = new ConcurrentHashMap<>();
    private final Map<VersionVector, Refused> withdrawn = new ConcurrentHashMap<>();

    /* what is not tried again before the next pause or connection */
    private final Set<String> waitingWork = new HashSet<>();
    private final Set<ReplicaId> waitingInitial = new HashSet<>();

    private final IdentityHashMap<byte[], Work> byPart = new IdentityHashMap<>(0);
    private int pauses;
    private boolean isPausing;

    /** Records that a server has refused initial content. */
    void refused(Withdrawal.Change content, SyncReason reason) {
        ReplicaId identity = content.events().origin(0);
        initial.put(identity, new Refused(content.events(), content.objects(), reason));
        waitingInitial.add(identity);
    }

    /** Whether a change is initial content that a server has refused. */
    boolean isRefused(Withdrawal.Change change) {
        return initial.containsKey(change.events().origin(0));
    }

    void withdrawn(Withdrawal.Repetition repetition, SyncReason reason) {
        withdrawn.put(repetition.to(), new Refused(repetition.withdrawn(), Set.of(), reason));
    }

    /** Returns why the server lacks the content of some of these events, or null. Thread-safe. */
    @Nullable
    SyncReason reasonFor(CausalContext events) {
        return Stream.concat(initial.values().stream(), withdrawn.values().stream())
                .filter(each -> !events.minus(each.events).equals(events))
                .map(Refused::reason)
                .findFirst()
                .orElse(null);
    }

    /** Returns why initial content or some of the work of the space is held back, or null if nothing is. Thread-safe. */
    @Nullable
    SyncReason reason(List<Work> setAside) {
        return Stream.concat(
                        setAside.stream().filter(Work::isHeldBack).map(Work::reason),
                        initial.values().stream().map(Refused::reason))
                .findFirst()
                .orElse(null);
    }

    boolean hasInitialContent() {
        return !initial.isEmpty();
    }

    /** Returns the version of a server as if it had the initial content that is to wait. Content that an unsent change builds on cannot wait. */
    VersionVector beyondWaiting(VersionVector server, List<Withdrawal.Change> unsent) {
        if (waitingInitial.isEmpty()) {
            return server;
        }
        Set<String> changed = new HashSet<>();
        unsent.stream().filter(change -> !isRefused(change)).forEach(change -> changed.addAll(change.objects()));
        VersionVector beyond = server;
        for (Withdrawal.Change change : unsent) {
            ReplicaId identity = change.events().origin(0);
            if (waitingInitial.contains(identity) && Collections.disjoint(change.objects(), changed)) {
                beyond = beyond.with(identity, change.events().max(identity));
            }
        }
        return beyond;
    }

    /** Returns the parts with the work that is due. Work that needs several messages returns to its space, whose uploads can divide it. */
    List<byte[]> dueParts(Client client, Track track, LoadedSpace loaded) {
        byPart.clear();
        List<byte[]> parts = new ArrayList<>(0);
        for (Work work : client.shelf.heldBack(track.space)) {
            byte[] push = isDue(client, work, loaded.replica().version()) ? pushOf(client, work) : null;
            if (push != null && push.length <= UploadParts.largest(client)) {
                byPart.put(push, work);
                parts.add(push);
            } else if (push != null) {
                waitingWork.add(work.mark());
                if (!Withdrawal.of(loaded.replica()).hasValueAbove(push, UploadParts.largest(client))) {
                    track.edited();
                    String unused = loaded.receive(List.of(push));
                }
            }
        }
        return parts;
    }

    private boolean isDue(Client client, Work work, VersionVector version) {
        if (waitingWork.contains(work.mark()) || version.covers(work.end())) {
            return false;
        } else if (version.covers(work.base())) {
            return work.base().origins().stream().noneMatch(initial::containsKey);
        }
        /* The space has left the device with events that the work builds on, or the withdrawal was never stored. */
        if (client.shelf.awaitsAccess(work.space())
                || client.device.time().instant().isBefore(work.time().plus(TIME_OF_A_WITHDRAWAL))) {
            waitingWork.add(work.mark());
        } else {
            client.shelf.giveUp(work, Reasons.CANNOT_RETURN);
        }
        return false;
    }

    private static byte @Nullable [] pushOf(Client client, Work work) {
        byte[] changes = client.shelf.changesOf(work);
        return changes == null ? null : Entries.unpack(changes).get(0);
    }

    /** Returns the work that a part of the present upload consists of; null if the part has changes of the space. */
    @Nullable
    Work workIn(byte[] part) {
        return byPart.get(part);
    }

    /** Records that the server has not taken some work, and may take it later. */
    void notTaken(Work work) {
        waitingWork.add(work.mark());
    }

    /** Forgets what a server has got. The device must have stored its answer. */
    void answered(Client client, Track track, VersionVector server) {
        initial.keySet().removeIf(identity -> server.get(identity) > 0);
        waitingInitial.retainAll(initial.keySet());
        List<Work> taken = client.shelf.heldBack(track.space).stream()
                .filter(work -> server.covers(work.end()))
                .toList();
        client.shelf.discard(taken);
        withdrawn.keySet().removeIf(server::covers);
    }

    /** Makes everything due, since the server may be another one by now, or the application asks for it. */
    void tryAgain() {
        waitingWork.clear();
        waitingInitial.clear();
    }

    /** Forgets the initial content of a space that has left the device. */
    void dropped() {
        initial.clear();
        tryAgain();
    }

    /** Starts the pause after which all is tried again, unless it is running. Each pause is longer than the one before. */
    void schedule(Client client, Track track) {
        if (track.parts.isEmpty()) {
            byPart.clear();
        }
        if (reason(client.shelf.of(track.space)) == null) {
            pauses = 0;
        } else if (!isPausing) {
            isPausing = true;
            client.after(Retries.longPause(pauses++), () -> {
                isPausing = false;
                tryAgain();
                client.rounds.consider(track);
            });
        }
    }
}
