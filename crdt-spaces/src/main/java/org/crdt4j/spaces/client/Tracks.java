// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.host.SpaceHost;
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
                if (head.position() != track.cursor.sentUpTo()) {
                    track.edited();
                }
                byName.put(track.space, track);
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
        VersionVector confirmed = track.cursor.signed().version();
        return version.origins().stream()
                .anyMatch(origin -> version.get(origin) > confirmed.get(origin)
                        && client.device.key().owns(track.space, origin));
    }

    /** Deletes a space from the device, and returns what it was. */
    ReplicaObjects drop(Track track, SpaceHost.Cause cause, SyncReason reason) {
        long edits = track.edits.get();
        int drops = track.drops.get();
        ReplicaObjects copy = client.spaces.drop(
                track.space,
                cause,
                () -> track.drops.compareAndSet(drops, drops + 1),
                version -> cause == SpaceHost.Cause.RESTORED || hasUnconfirmed(track, version));
        track.cursor = Cursor.NONE;
        track.sentEdits = edits;
        track.dropReason = reason;
        track.startOver();
        track.isOutdated = true;
        return copy;
    }
}
