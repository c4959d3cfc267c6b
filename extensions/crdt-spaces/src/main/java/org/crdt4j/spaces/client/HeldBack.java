// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the device tries again to send what the server of one space could not take: held-back work, and initial content. Each has a
 * replica ID of its own, which the uploads of the waiting entries leave out. The queue of its track owns this, except where a method says
 * otherwise.
 */
final class HeldBack {

    /* Other devices may have the same initial content, so it stays as it is. */
    private final Map<ReplicaId, RefusedContent> initial = new ConcurrentHashMap<>(0);

    /* the replica IDs that are not tried again before the next pause or connection */
    private final Set<ReplicaId> notTaken = new HashSet<>(0);

    /* the objects whose initial content was refused until a moment ago */
    private final Set<String> unblocked = new HashSet<>(0);

    private boolean hasReadRefusals;
    private boolean hasForgotten;
    private int pauses;
    private boolean isPausing;

    /** Reads the refusals of earlier runs, unless it has done so. That content is tried again with the next upload. */
    void readRefusals(Track track) {
        if (!hasReadRefusals) {
            RefusedContent.read(track)
                    .forEach(each -> initial.put(each.content().origin(), each));
            hasReadRefusals = true;
            forgetContentIn(track.cursor.signed().version());
        }
    }

    /** Records that a server has refused initial content. */
    void refused(Track track, Entry content, SyncReason reason) {
        tryAlone(track, content, reason);
        notTaken.add(content.origin());
        track.receipts.fail(content.events(), reason, true);
    }

    /** Records that a server has refused an object with initial content. Uploads leave that content out, and it is tried after them. */
    void tryAlone(Track track, Entry content, SyncReason reason) {
        readRefusals(track);
        RefusedContent refused = new RefusedContent(content, reason);
        if (!refused.equals(initial.get(content.origin()))) {
            Map<ReplicaId, RefusedContent> all = new HashMap<>(initial);
            all.put(content.origin(), refused);
            RefusedContent.write(track, all.values());
            initial.put(content.origin(), refused);
        }
    }

    /** Returns whether some refused initial content is to be tried now. */
    boolean hasUntriedContent() {
        return !notTaken.containsAll(initial.keySet());
    }

    /** Returns the last events of the initial content that a server has refused. */
    VersionVector refusedContent() {
        return Backlog.lastEventsOf(Backlog.eventsOf(
                initial.values().stream().map(RefusedContent::content).toList()));
    }

    /** Returns the objects of that content, each with the reason. */
    Map<String, SyncReason> objectsOfRefusedContent() {
        Map<String, SyncReason> objects = new HashMap<>();
        initial.values().forEach(each -> each.content().objects().forEach(name -> objects.put(name, each.reason())));
        return objects;
    }

    /** Forgets the refusals of the initial content in a version, because the server has it or the device has given it up. */
    void forgetContentIn(VersionVector version) {
        List<Set<String>> settled = initial.values().stream()
                .map(RefusedContent::content)
                .filter(content -> version.get(content.origin()) > 0)
                .map(Entry::objects)
                .toList();
        settled.forEach(unblocked::addAll);
        /* The other initial events of an object were refused together with that one. */
        hasForgotten |= initial.values()
                .removeIf(refused -> settled.contains(refused.content().objects()));
    }

    /** Returns whether some work may have been held back for initial content that has stopped being in its way. */
    boolean isUnblocked(Work work) {
        return work.isHeldBack() && !Collections.disjoint(work.objects(), unblocked);
    }

    /** Records that such work is waiting again, or that there is none. */
    void released() {
        unblocked.clear();
    }

    /** Returns why initial content or some of the work of the space is held back, or null if nothing is. Thread-safe. */
    @Nullable
    SyncReason reason(List<Work> setAside) {
        return Stream.concat(
                        setAside.stream().filter(Work::isHeldBack).map(Work::reason),
                        initial.values().stream().map(RefusedContent::reason))
                .findFirst()
                .orElse(null);
    }

    /** Returns the replica IDs whose entries are to be tried now. What builds on another replica ID is tried only together with that. */
    Set<ReplicaId> due(Backlog backlog) {
        Set<ReplicaId> due = new HashSet<>();
        Set<String> blocked = new HashSet<>();
        initial.forEach((replicaId, refused) -> {
            boolean isTooLarge = refused.content().isTooLarge()
                    && refused.content().bytes() > UploadParts.largest(backlog.track.client);
            if (notTaken.contains(replicaId) || isTooLarge) {
                blocked.addAll(refused.content().objects());
            } else {
                due.add(replicaId);
            }
        });
        List<Work> candidates = backlog.held.stream()
                .filter(work ->
                        work.isHeldBack() && !wasNotTaken(work) && Collections.disjoint(work.objects(), blocked))
                .toList();
        Set<ReplicaId> waiting = Backlog.replicaIdsOf(backlog.held);
        due.addAll(Backlog.replicaIdsOf(candidates));
        waiting.removeAll(due);
        Set<ReplicaId> earlier = new HashSet<>();
        for (Entry entry : candidates.isEmpty() ? List.<Entry>of() : backlog.heldEntries()) {
            earlier.add(entry.origin());
            if (entry.isTooLarge()
                    || entry.buildsOn().stream().anyMatch(each -> waiting.contains(each) && earlier.contains(each))) {
                due.remove(entry.origin());
                waiting.add(entry.origin());
                notTaken.add(entry.origin());
            }
            if (entry.isTooLarge()
                    && candidates.stream().anyMatch(work -> work.replicaId().equals(entry.origin()))) {
                Track track = backlog.track;
                boolean unused =
                        explain(track, Set.of(entry.origin()), UploadParts.tooLarge(track.client, entry.bytes()));
            }
        }
        return due;
    }

    /** Gives held-back work the reason that is in its way now. Returns whether some of it had another kind of reason. */
    static boolean explain(Track track, Set<ReplicaId> replicaIds, SyncReason reason) {
        SetAsideStore setAsideStore = track.client.setAsideStore;
        List<Work> outdated = setAsideStore.heldBack(track.space).stream()
                .filter(work ->
                        replicaIds.contains(work.replicaId()) && work.reason().kind() != reason.kind())
                .toList();
        outdated.forEach(work -> setAsideStore.describe(work.heldBackFor(reason)));
        return !outdated.isEmpty();
    }

    /** Records that the server has not taken the entries of a replica ID, and may take them later. */
    void notTaken(ReplicaId replicaId) {
        notTaken.add(replicaId);
    }

    boolean wasNotTaken(Work work) {
        return notTaken.contains(work.replicaId());
    }

    /** Forgets what a server has got, and gives up work whose entries are not in the space. The device must have stored the answer. */
    void answered(Track track, VersionVector server) {
        forgetContentIn(server);
        if (hasForgotten) { // a refusal that a crash leaves in the store is forgotten again
            RefusedContent.write(track, initial.values());
            hasForgotten = false;
        }
        SetAsideStore setAsideStore = track.client.setAsideStore;
        setAsideStore.discard(setAsideStore.inSpace(track.space).stream()
                .filter(work -> server.covers(work.lastEvent()))
                .toList());
    }

    /** Gives up the work whose entries have left the device with their space. Revoked work may bring them back. */
    static void giveUpMissing(Backlog backlog) {
        Client client = backlog.track.client;
        for (Work work : client.setAsideStore.inSpace(backlog.track.space)) {
            if (work.isIn(backlog.version)
                    || client.setAsideStore.awaitsAccess(work.space())
                    || LastStep.isRecent(work.time(), client.device)) {
                continue;
            }
            if (work.isDiscarded()) {
                client.setAsideStore.discard(List.of(work));
            } else {
                client.setAsideStore.giveUp(work, Reasons.CANNOT_RETURN);
            }
        }
    }

    /** Makes everything due, since the server may be another one by now, or the application asks for it. */
    void tryAgain() {
        notTaken.clear();
    }

    /** Forgets the initial content of a space that has left the device. */
    void dropped() {
        initial.clear();
        tryAgain();
    }

    /** Starts the pause after which all is tried again, unless it is running. Each pause is longer than the one before. */
    void schedule(Client client, Track track) {
        if (reason(client.setAsideStore.of(track.space)) == null) {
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
