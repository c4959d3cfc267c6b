// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.replica.host.InitialContent;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;

/** The spaces that a client synchronises, and their cursors in its store. A method that gets a track runs in its queue, unless it is thread-safe. */
final class Tracks {

    private static final int PAGE = 500;

    final Map<String, Track> byName = new ConcurrentHashMap<>();
    private final Client client;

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
                client.rounds.publish(track); // before its queue can get a step
                byName.put(track.space, track);
            }
            page = store.marksNamed(Cursor.MARK, page.get(page.size() - 1).space(), PAGE);
        }
    }

    /** Returns the tracks in the order of their names. Thread-safe. */
    List<Track> all() {
        return byName.values().stream()
                .sorted(Comparator.comparing(track -> track.space))
                .toList();
    }

    /** Like {@link #all}, without the spaces that the application has left. */
    List<Track> active() {
        return all().stream().filter(track -> !track.isLeft).toList();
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
    ReplicaObjects drop(Track track, DropCause cause, SyncReason reason) {
        client.spaces.refresh(track.space, null); // another program may have changed it
        if (client.spaces.use(track.space, loaded -> follow(track, loaded.head().generation()))
                && cause != DropCause.ASKED) {
            return client.spaces.use(track.space, LoadedSpace::replica); // the other program has had the same answer
        }
        SpaceDeletion deletion = new SpaceDeletion(client, track, reason, notToKeep(track, cause));
        ReplicaObjects copy = remove(track, cause, reason, deletion::delete, deletion);
        deletion.show();
        return copy;
    }

    /*
     * Returns the events that are not set aside. A restored server has less than it has confirmed, and what it has lost of other writers goes
     * only to onLost. Initial content does not name its writer, so it counts as the user's.
     */
    private VersionVector notToKeep(Track track, DropCause cause) {
        VersionVector confirmed = track.cursor.signed().version();
        VersionVector server = track.server;
        if (server == null) {
            return confirmed;
        } else if (cause != DropCause.RESTORED) {
            return confirmed.meet(server);
        }
        Map<ReplicaId, Long> last = new HashMap<>();
        for (ReplicaId origin : confirmed.join(server).origins()) {
            boolean isOwn = client.device.key().owns(track.space, origin) || InitialContent.isInitial(origin);
            last.put(origin, (isOwn ? server : confirmed).get(origin));
        }
        return VersionVector.copyOf(last);
    }

    /** Deletes a space and its unsent changes from the device, also those that are held back, and returns what it was. */
    ReplicaObjects delete(Track track) {
        client.setAsideStore.discardHeldBack(track.space); // first, so that a crash cannot leave them to be sent
        Consumer<LoadedSpace> deletion = loaded -> client.spaces.deviceStore().delete(track.space);
        return remove(
                track,
                DropCause.ASKED,
                Reasons.LEFT,
                deletion,
                (copy, passedOn) -> CompletableFuture.completedFuture(false));
    }

    private ReplicaObjects remove(
            Track track,
            DropCause cause,
            SyncReason reason,
            Consumer<LoadedSpace> deletion,
            LastChanges.Keeper keeper) {
        long edits = track.edits.get();
        int drops = track.drops.get();
        ReplicaObjects copy = client.spaces.use(track.space, loaded -> {
            DeviceSpace.of(loaded)
                    .drop(
                            cause,
                            deletion,
                            () -> track.drops.compareAndSet(drops, drops + 1),
                            version -> cause == DropCause.RESTORED || hasUnconfirmed(track, version),
                            keeper);
            return loaded.replica();
        });
        client.spaces.refreshSoon(track.space);
        track.sentEdits = edits;
        long mayBeSentUpTo = switch (cause) {
            case REVOKED -> Long.MAX_VALUE; // the work is sent when the access returns
            case ASKED -> track.offeredEdits;
            case DELETED, RESTORED -> Track.NO_EDIT; // the server no longer has what it may have got
        };
        restart(track, Cursor.NONE, new Track.Drop(reason, mayBeSentUpTo));
        return copy;
    }

    private static void restart(Track track, Cursor cursor, Track.Drop drop) {
        track.cursor = cursor;
        track.hasSynced = cursor.hasAnswer();
        track.lastDrop = drop;
        track.isObsolete = false;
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
        boolean isRevoked = client.setAsideStore
                .revokedAt(track.space, track.cursor.generation())
                .isPresent();
        SyncReason reason = isRevoked ? Reasons.NO_ACCESS : Reasons.DROPPED_BY_ANOTHER;
        client.setAsideStore.load();
        track.drops.incrementAndGet();
        restart(track, cursor, new Track.Drop(reason, Long.MAX_VALUE)); // the other program may have sent anything
        if (track.hasUnsent()) {
            track.receipts.failDropped();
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
    void compare(Track track, Store.Head head) {
        if (track.cursor.hasSent(head)) {
            return;
        }
        client.use(track.space);
        catchUp(track, head.generation());
        if (!stored(track.space, head.generation()).hasSent(head)) {
            client.edited(track.space);
        }
    }

    /** Takes over what another program has done to a space of which the store has some generation. */
    void catchUp(Track track, int generation) {
        if (!follow(track, generation) && track.round == null) {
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
        if (track.hasUnsent()) {
            track.heldBack.readRefusals(track);
        }
    }
}
