// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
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
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Sends what the server of one space could not take, once it can: work that {@link Obstacles} has held back, and initial content.
 *
 * <p>Both stay in their space, and each has an identity of its own, which the uploads of other changes leave out. An attempt is a part by
 * itself, so its failure delays nothing else. The queue of its track owns this, except where a method says otherwise.
 */
final class HeldBack {

    /* Another program on the same store may have kept work, and not have stored the withdrawal yet. */
    private static final Duration TIME_OF_A_WITHDRAWAL = Duration.ofMinutes(1);

    /* since the start of the client: why initial content was refused, by its identity */
    private final Map<ReplicaId, SyncReason> initial = new ConcurrentHashMap<>();

    /* the identities of all repetitions since the start of the client */
    private final Set<ReplicaId> repeaters = new HashSet<>();

    /* The identities of work that has lost its content. The server gets their empty events like any others. */
    private final Set<ReplicaId> lost = new HashSet<>();

    /* what is not tried again before the next pause or connection */
    private final Set<String> waitingWork = new HashSet<>();
    private final Set<ReplicaId> waitingInitial = new HashSet<>();

    private final IdentityHashMap<byte[], Work> byPart = new IdentityHashMap<>(0);
    private int pauses;
    private boolean isPausing;

    /** Records that a server has refused initial content. */
    void refused(Track track, Withdrawal.Change content, SyncReason reason) {
        ReplicaId identity = content.events().origin(0);
        initial.put(identity, reason);
        track.receipts.fail(content.events(), reason, true);
        waitingInitial.add(identity);
    }

    /** Whether a change is initial content that a server has refused. */
    boolean isRefused(Withdrawal.Change change) {
        return initial.containsKey(change.events().origin(0));
    }

    /** Records the repetitions of a withdrawal, which may include work that was held back before. */
    void withdrawn(Track track, List<Withdrawal.Repetition> repetitions) {
        for (Withdrawal.Repetition each : repetitions) {
            repeaters.add(each.identity());
            track.receipts.moved(each.withdrawn(), CausalContext.of(each.to()).minus(CausalContext.of(each.from())));
        }
    }

    /** Fails the futures of the work that is still held back when an upload is complete. */
    void leftOut(Client client, Track track) {
        client.shelf.inSpace(track.space).forEach(work -> track.receipts.fail(work.events(), work.reason(), true));
    }

    /** Records that the server will never get the content of some work. */
    void lost(Track track, Work work, SyncReason reason) {
        lost.add(work.identity());
        track.receipts.fail(work.events(), reason, false);
    }

    boolean isLost(Work work) {
        return lost.contains(work.identity());
    }

    /** Ends the work that was set aside for good with some events, since it depends on a change that a rule has refused. */
    void refusedWith(Client client, Track track, CausalContext events, SyncReason reason) {
        List<Work> included = client.shelf.inSpace(track.space).stream()
                .filter(work -> events.covers(work.events()))
                .toList();
        included.forEach(work -> lost(track, work, reason));
        client.shelf.discard(included);
    }

    /** Returns why initial content or some of the work of the space is held back, or null if nothing is. Thread-safe. */
    @Nullable
    SyncReason reason(List<Work> setAside) {
        return Stream.concat(setAside.stream().filter(Work::isHeldBack).map(Work::reason), initial.values().stream())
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

    /**
     * Returns the parts with the work that is due.
     *
     * @param leftOut the work that the upload of the other changes leaves out. Work that is due and needs several messages is removed from this
     *     list, since only that upload can divide it
     */
    List<byte[]> dueParts(Client client, Track track, LoadedSpace loaded, VersionVector server, List<Work> leftOut) {
        byPart.clear();
        VersionVector version = loaded.replica().version();
        client.shelf.inSpace(track.space).stream()
                .filter(work -> !version.covers(work.end()))
                .forEach(work -> missing(client, work));
        Withdrawal withdrawal = Withdrawal.of(loaded.replica());
        int largest = UploadParts.largest(client);
        List<byte[]> parts = new ArrayList<>(0);
        Work divisible = null;
        for (Work work : inCausalOrder(leftOut.stream().filter(this::isDue).toList())) {
            byte[] push = withdrawal
                    .pushOf(work.identity(), () -> client.spaces.storedMessages(track.space))
                    .orElse(null);
            if (push != null && push.length <= largest) {
                byPart.put(push, work);
                parts.add(push);
            } else if (push != null && withdrawal.hasValueAbove(push, largest)) {
                waitingWork.add(work.mark());
            } else if (divisible == null) {
                divisible = work;
            }
        }
        /* Such work goes as a state, which has all changes of its objects. Its refusal ends the upload, so all else comes first. */
        if (divisible != null
                && parts.isEmpty()
                && Obstacles.beyond(server, leftOut).covers(version)) {
            Set<String> objects = divisible.objects();
            List<Work> together = leftOut.stream()
                    .filter(work -> !Collections.disjoint(work.objects(), objects))
                    .toList();
            together.forEach(this::notTaken);
            leftOut.removeAll(together);
        }
        return parts;
    }

    /* A piece may build on others of its objects. Its base has their events then, so they cannot build on it. */
    private static Set<Work> inCausalOrder(List<Work> pieces) {
        Set<Work> ordered = new LinkedHashSet<>();
        pieces.forEach(work -> addAfterItsBase(work, pieces, ordered));
        return ordered;
    }

    private static void addAfterItsBase(Work work, List<Work> pieces, Set<Work> ordered) {
        if (!ordered.contains(work)) {
            pieces.stream()
                    .filter(other -> work.base().get(other.identity()) > 0)
                    .forEach(other -> addAfterItsBase(other, pieces, ordered));
            ordered.add(work);
        }
    }

    private boolean isDue(Work work) {
        return work.isHeldBack()
                && !waitingWork.contains(work.mark())
                && work.base().origins().stream().noneMatch(initial::containsKey);
    }

    private static boolean isRecent(Client client, Work work) {
        Duration age = Duration.between(work.time(), client.device.time().instant());
        return age.abs().compareTo(TIME_OF_A_WITHDRAWAL) < 0;
    }

    /** Whether another program has just held work back, which a version of the space does not have yet. */
    boolean awaitsOtherProgram(Client client, Track track, VersionVector version) {
        return client.shelf.heldBack(track.space).stream()
                .anyMatch(work ->
                        !version.covers(work.end()) && !repeaters.contains(work.identity()) && isRecent(client, work));
    }

    /* The withdrawal was never stored, or the space has left the device. Revoked work may bring the changes back. */
    private static void missing(Client client, Work work) {
        if (client.shelf.awaitsAccess(work.space()) || isRecent(client, work)) {
            return;
        }
        if (work.isDiscarded()) {
            client.shelf.discard(List.of(work));
        } else {
            client.shelf.giveUp(work, Reasons.CANNOT_RETURN);
        }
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
        List<Work> taken = client.shelf.inSpace(track.space).stream()
                .filter(work -> CausalContext.of(server).covers(work.events()))
                .toList();
        client.shelf.discard(taken);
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
        if (!track.isUploading()) {
            byPart.clear();
        }
        if (reason(client.shelf.of(track.space)) == null) {
            pauses = 0;
        } else if (!isPausing) {
            isPausing = true;
            client.after(track, Retries.longPause(pauses++), () -> {
                isPausing = false;
                tryAgain();
                client.rounds.consider(track);
            });
        }
    }
}
