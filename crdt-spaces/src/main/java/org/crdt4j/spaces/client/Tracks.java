// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.loaded.LastChanges;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;

/** The spaces that a client synchronises, and their cursors in its store. The client's queue owns it, except for the map. */
final class Tracks {

    private static final int PAGE = 500;
    private static final Duration SAVE_DELAY = Duration.ofSeconds(1);

    final Map<String, Track> byName = new ConcurrentHashMap<>();
    private final Client client;
    private final Set<Track> unsaved = new LinkedHashSet<>();
    private boolean isSaveDue;

    Tracks(Client client) {
        this.client = client;
    }

    /** Finds the spaces of earlier runs, without loading any. Each commit has a cursor, so none with changes is missed. */
    void load() {
        Store store = client.spaces.deviceStore();
        List<Store.Mark> page = store.marksNamed(Cursor.MARK, "", PAGE);
        while (!page.isEmpty()) {
            Map<String, Store.Head> heads =
                    store.heads(page.stream().map(Store.Mark::space).toList());
            for (Store.Mark mark : page) {
                Store.Head head = heads.getOrDefault(mark.space(), Store.Head.NONE);
                Track track = client.newTrack(mark.space());
                track.cursor = Cursor.of(mark, head.generation());
                track.hasSynced = track.cursor.hasAnswer();
                if (!track.cursor.hasSent(head)) {
                    track.edited();
                }
                byName.put(track.space, track);
                client.rounds.publish(track);
            }
            page = store.marksNamed(Cursor.MARK, page.get(page.size() - 1).space(), PAGE);
        }
    }

    List<Track> active() {
        return byName.values().stream()
                .filter(track -> !track.isLeft)
                .sorted(Comparator.comparing(track -> track.space))
                .toList();
    }

    /** Sets a cursor. It is stored with the next change of its space, or else a moment later. */
    void move(Track track, Cursor cursor) {
        if (cursor.equals(track.cursor)) {
            return;
        }
        track.cursor = cursor;
        unsaved.add(track);
        if (!isSaveDue) {
            isSaveDue = true;
            client.after(SAVE_DELAY, () -> {
                isSaveDue = false;
                save();
            });
        }
    }

    void save() {
        List<Store.Append> marks = unsaved.stream()
                .filter(track -> track.cursor.generation() != Cursor.ANY)
                .map(track ->
                        new Store.Append(track.space, track.cursor.generation(), List.of(), track.cursor.toMarks()))
                .toList();
        Frames.groups(marks, PAGE).forEach(client.spaces::save);
        unsaved.clear();
    }

    /** Whether a version has events of this device that no server has confirmed. */
    boolean hasUnconfirmed(Track track, VersionVector version) {
        return hasOwnEvents(track, track.cursor.signed().version(), version);
    }

    /** Whether a version has events of this device beyond a confirmed one. Thread-safe. */
    boolean hasOwnEvents(Track track, VersionVector confirmed, VersionVector version) {
        return version.origins().stream()
                .anyMatch(origin -> version.get(origin) > confirmed.get(origin)
                        && client.device.key().owns(track.space, origin));
    }

    /** Sets the unsent changes of a space aside, deletes the space from the device, and returns what it was. */
    ReplicaObjects drop(Track track, SpaceHost.Cause cause, SyncReason reason) {
        client.spaces.refresh(track.space, null); // another program may have changed it
        if (client.spaces.use(track.space, loaded -> follow(track, loaded.head().generation()))
                && cause != SpaceHost.Cause.ASKED) {
            return client.spaces.use(track.space, LoadedSpace::replica); // the other program has had the same answer
        }
        VersionVector stored = track.cursor.signed().version();
        if (track.server != null) { // a restored server has less than it has confirmed
            stored = stored.meet(track.server);
        } else if (cause == SpaceHost.Cause.RESTORED) { // it has lost the whole generation
            stored = VersionVector.empty();
        }
        Departure departure = new Departure(client, track, reason, stored);
        ReplicaObjects copy = remove(track, cause, reason, departure::delete, departure);
        departure.show();
        return copy;
    }

    /** Deletes a space and its unsent changes from the device, also those that are held back, and returns what it was. */
    ReplicaObjects delete(Track track) {
        client.shelf.discardHeldBack(track.space); // first, so that a crash cannot leave them to be sent
        Consumer<LoadedSpace> deletion = loaded -> client.spaces.deviceStore().delete(track.space);
        return remove(
                track,
                SpaceHost.Cause.ASKED,
                Reasons.LEFT,
                deletion,
                (copy, passedOn) -> CompletableFuture.completedFuture(false));
    }

    private ReplicaObjects remove(
            Track track,
            SpaceHost.Cause cause,
            SyncReason reason,
            Consumer<LoadedSpace> deletion,
            LastChanges.Keeper keeper) {
        long edits = track.edits.get();
        int drops = track.drops.get();
        ReplicaObjects copy = client.spaces.drop(
                track.space,
                cause,
                deletion,
                () -> track.drops.compareAndSet(drops, drops + 1),
                version -> cause == SpaceHost.Cause.RESTORED || hasUnconfirmed(track, version),
                keeper);
        track.sentEdits = edits;
        restart(track, Cursor.NONE, reason);
        return copy;
    }

    private static void restart(Track track, Cursor cursor, SyncReason reason) {
        track.cursor = cursor;
        track.hasSynced = cursor.hasAnswer();
        track.dropReason = reason;
        track.heldBack.dropped();
        track.startOver();
        track.isOutdated = true;
    }

    /** Starts over if another program has dropped the space, so that the store has a later generation of it. Returns whether it has. */
    boolean follow(Track track, int generation) {
        if (track.cursor.generation() == Cursor.ANY || track.cursor.generation() >= generation) {
            return false;
        }
        Cursor cursor = stored(track.space, generation);
        boolean isRevoked =
                client.shelf.revokedAt(track.space, track.cursor.generation()).isPresent();
        SyncReason reason = isRevoked ? Reasons.NO_ACCESS : Reasons.DROPPED_BY_ANOTHER;
        client.shelf.load();
        track.drops.incrementAndGet();
        restart(track, cursor, reason);
        if (track.hasUnsent()) {
            track.fail(reason);
        }
        client.rounds.consider(track);
        return true;
    }

    /** Returns the cursor that the store has. Thread-safe. */
    Cursor stored(String space, int generation) {
        byte[] mark = client.spaces.deviceStore().mark(space, Cursor.MARK);
        return mark == null ? Cursor.NONE : Cursor.of(new Store.Mark(space, Cursor.MARK, mark), generation);
    }

    /** Takes the head of a space that is not loaded, and sends what another program may have left unsent. */
    void compare(String space, Store.Head head) {
        Track known = byName.get(space);
        if (known != null && known.cursor.hasSent(head)) {
            return;
        }
        catchUp(client.track(space), head.generation());
        if (!stored(space, head.generation()).hasSent(head)) {
            client.edited(space);
        }
    }

    /** Takes over what another program has done to a space of which the store has some generation. */
    void catchUp(Track track, int generation) {
        if (!follow(track, generation) && !client.rounds.isAsking(track)) {
            adopt(track);
            client.rounds.publish(track);
        }
    }

    /** Reads the cursor of a space that has none here, since another program may have stored one. No request may be on its way. */
    void adopt(Track track) {
        Store store = client.spaces.deviceStore();
        if (track.cursor.generation() == Cursor.ANY && store.mark(track.space, Cursor.MARK) != null) {
            Store.Head head = store.heads(List.of(track.space)).getOrDefault(track.space, Store.Head.NONE);
            track.cursor = stored(track.space, head.generation());
            track.hasSynced = track.cursor.hasAnswer();
        }
    }
}
