// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.replica.Withdrawal;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Capability;
import org.crdt4j.spaces.sync.SyncReason;

/** Makes the upload of one space. Only the queue of its track calls it. */
final class UploadParts {

    private static final int PART_BYTES = 256 << 10;

    /* what a request needs beside its upload */
    private static final int FRAME_BYTES = 1 << 10;
    private static final int FRAME_BYTES_OF_A_WRITER = 32;

    private UploadParts() {}

    /** Returns the size above which the connected server takes no part, and therefore no value. */
    static int largest(Client client) {
        int most = client.connection.maxMessageBytes();
        return Math.max(most / 4, most - FRAME_BYTES);
    }

    /** Returns the reason for a change of some size that the connected server does not take. */
    static SyncReason tooLarge(Client client, long bytes) {
        return new SyncReason(
                SyncReason.Kind.LIMIT,
                "a change of " + bytes + " bytes cannot be divided, and the server takes "
                        + client.connection.maxMessageBytes());
    }

    /** Adds the parts that a server with some version lacks, or else refuses the track. Returns the count of the local changes then. */
    static long plan(Client client, Track track, LoadedSpace loaded, VersionVector server, List<byte[]> parts) {
        OptionalLong edits = OptionalLong.empty();
        while (!edits.isPresent()) {
            edits = ReplicaLog.of(loaded.replica())
                    .atomically(() -> tryToPlan(client, track, loaded, server, parts)
                            ? OptionalLong.of(track.edits.get())
                            : OptionalLong.empty());
        }
        return edits.getAsLong();
    }

    /* Returns false if it has held changes back. The log shows that only once the lock of the replica is free. */
    private static boolean tryToPlan(
            Client client, Track track, LoadedSpace loaded, VersionVector server, List<byte[]> parts) {
        Obstacles obstacles = new Obstacles(client, track, loaded, server);
        VersionVector beyondWaiting = track.heldBack.beyondWaiting(server, obstacles.unsent);
        List<Work> inTheWay = obstacles.inTheWay();
        List<Withdrawal.Change> tooLarge = obstacles.unsent.stream()
                .filter(change ->
                        change.isTooLarge() && !CausalContext.of(beyondWaiting).covers(change.events()))
                .toList();
        if (!inTheWay.isEmpty() || !tooLarge.isEmpty()) {
            SyncReason reason = inTheWay.isEmpty()
                    ? tooLarge(client, tooLarge.get(0).bytes())
                    : inTheWay.get(0).reason();
            Obstacles.Outcome outcome = inTheWay.isEmpty()
                    ? obstacles.holdBack(Obstacles.eventsOf(tooLarge), reason)
                    : obstacles.withdrawAgain(inTheWay);
            if (outcome == Obstacles.Outcome.LEFT) {
                track.refuse(reason);
                return true;
            } else if (outcome == Obstacles.Outcome.HELD_BACK) {
                return false;
            }
        }
        List<Work> leftOut = new ArrayList<>(obstacles.held);
        leftOut.removeAll(inseparable(client, track, loaded, obstacles, Obstacles.beyond(beyondWaiting, leftOut)));
        List<byte[]> work = track.heldBack.dueParts(client, track, loaded, beyondWaiting, leftOut);
        addChanges(client, track, loaded, Obstacles.beyond(beyondWaiting, leftOut), parts);
        parts.addAll(work);
        return true;
    }

    /* Returns the held-back work without which the other changes cannot go up. The state of an object cannot leave any of its changes out. */
    private static List<Work> inseparable(
            Client client, Track track, LoadedSpace loaded, Obstacles obstacles, VersionVector from) {
        if (obstacles.held.isEmpty()) {
            return List.of();
        }
        Set<String> changed = Withdrawal.of(loaded.replica()).changedSince(from);
        List<Work> touched = obstacles.held.stream()
                .filter(work -> !Collections.disjoint(work.objects(), changed))
                .toList();
        boolean isState = !touched.isEmpty()
                && (track.form == UploadForm.STATE
                        || ReplicaLog.of(loaded.replica())
                                .uploadAsMade(
                                        from,
                                        PART_BYTES,
                                        wholeBytes(client, loaded),
                                        () -> client.spaces.storedMessages(track.space))
                                .isEmpty());
        return isState ? touched : touched.stream().filter(obstacles::isBuiltOn).toList();
    }

    private static int wholeBytes(Client client, LoadedSpace loaded) {
        return client.connection.maxMessageBytes()
                - FRAME_BYTES
                - FRAME_BYTES_OF_A_WRITER * loaded.replica().version().size();
    }

    private static void addChanges(
            Client client, Track track, LoadedSpace loaded, VersionVector from, List<byte[]> parts) {
        int wholeBytes = wholeBytes(client, loaded);
        int partBytes = Math.min(PART_BYTES, client.connection.maxMessageBytes() / 4);
        ReplicaLog log = ReplicaLog.of(loaded.replica());
        Supplier<List<byte[]>> stored = () -> client.spaces.storedMessages(track.space);
        if ((client.connection.supports(Capability.RULE) || track.form == UploadForm.AS_MADE)
                && track.form != UploadForm.STATE) {
            parts.addAll(log.uploadAsMade(from, partBytes, wholeBytes, stored));
        }
        track.refused.planned(track, from, loaded.replica().version(), !parts.isEmpty());
        if (parts.isEmpty()) {
            parts.addAll(
                    track.form == UploadForm.STATE
                            ? log.uploadOfState(from, partBytes, wholeBytes)
                            : log.upload(from, partBytes, wholeBytes, stored));
        }
    }
}
