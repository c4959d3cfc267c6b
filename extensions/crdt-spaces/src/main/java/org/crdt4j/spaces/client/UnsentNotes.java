// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.replica.host.OwnChanges;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.SharedLog;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@linkplain OwnChanges#notes what a snapshot loses} of the unsent changes of a space, in case they have to be set aside. The notes are
 * in a mark of that space, after the version of the server for which they were made. Thread-safe.
 */
final class UnsentNotes {

    private static final String MARK = "unsent";

    private UnsentNotes() {}

    /** Returns the notes of a space; none if they were made for a version that the server has lost. */
    static List<byte[]> read(Store store, String space, VersionVector atServer) {
        return notesIn(store.mark(space, MARK), atServer);
    }

    private static List<byte[]> notesIn(byte @Nullable [] mark, VersionVector atServer) {
        if (mark == null) {
            return List.of();
        }
        List<byte[]> parts = Entries.unpack(mark);
        VersionVector from = VersionDiff.read(new Input(parts.get(0))).applyTo(VersionVector.empty());
        return atServer.covers(from) ? parts.subList(1, parts.size()) : List.of();
    }

    /** Deletes the notes of objects whose unsent changes have left their space. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    static void drop(Store store, DeviceSpace loaded, Set<String> objects) {
        byte[] before = store.mark(loaded.name(), MARK);
        if (before != null) {
            SharedLog log = ReplicaHost.of(loaded.replica()).log();
            List<byte[]> parts = new ArrayList<>(Entries.unpack(before));
            parts.subList(1, parts.size()).removeIf(note -> objects.containsAll(log.objectsIn(List.of(note))));
            store.mark(loaded.name(), loaded.generation().number(), MARK, before, Map.of(MARK, Entries.pack(parts)));
        }
    }

    /** Writes the notes for a log that a snapshot is about to replace, or deletes them if all was sent. */
    static void write(Client client, String space, LogRead whole) {
        write(client, space, whole.head.generation(), whole::messages);
    }

    /** Like the other form, for the messages that a function returns with the help of an empty replica. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    static void write(Client client, String space, int generation, Function<Replica, List<byte[]>> log) {
        Store store = client.spaces.deviceStore();
        Track track = client.tracks.byName.get(space);
        byte[] before = store.mark(space, MARK);
        Map<String, byte @Nullable []> writes = new HashMap<>();
        writes.put(MARK, null);
        if (track != null
                && (track.hasUnsent() || !client.setAsideStore.inSpace(space).isEmpty())) {
            VersionVector atServer = track.cursor.signed().version();
            ReplicaBuilder settings = client.spaces.settings().replica(space);
            Output version = new Output();
            VersionDiff.between(VersionVector.empty(), atServer).write(version);
            List<byte[]> parts = new ArrayList<>(List.of(version.toBytes()));
            try (Replica reader = settings.open()) {
                parts.addAll(OwnChanges.notes(
                        atServer, new OwnChanges.Sources(log.apply(reader), notesIn(before, atServer), settings)));
            }
            writes.put(MARK, Entries.pack(parts));
        } else if (before == null) {
            return;
        }
        store.mark(space, generation, MARK, before, writes); // otherwise another program has written them
    }
}
