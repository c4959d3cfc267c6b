// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.sync.SyncReason;

/** Separates the unsent changes of a space from the content of others, and sets them aside before the space leaves the device. */
final class Unsent {

    private static final int PART_BYTES = 1 << 20;

    /** Messages that lead from one version to another. */
    private record Changes(VersionVector from, List<byte[]> messages, VersionVector to) {

        /* Two programs that drop the same changes store them once, and neither replaces other changes. */
        long key() {
            Output out = new Output();
            VersionDiff.between(VersionVector.empty(), to).write(out);
            return out.hash();
        }
    }

    private final Client client;

    Unsent(Client client) {
        this.client = client;
    }

    /**
     * Sets the changes of a space aside. Only the client's queue calls this.
     *
     * @param stored what the server has
     * @return takes the replica when it is closed, and sets aside what the application has changed until then
     */
    Consumer<Replica> setAside(Track track, SyncReason reason, VersionVector stored) {
        int generation = track.cursor.signed().generation();
        Changes changes = client.spaces.use(
                track.space,
                loaded -> ReplicaLog.of(loaded.replica()).atomically(() -> since(track, loaded.replica(), stored)));
        keep(track.space, reason, generation, changes);
        return closing -> setAsideLate(track.space, reason, generation, closing, changes.to());
    }

    private Changes since(Track track, Replica replica, VersionVector stored) {
        VersionVector version = replica.version();
        boolean isOwn = client.tracks.hasOwnEvents(track, stored, version);
        VersionVector base = stored.meet(version);
        List<byte[]> messages = isOwn ? messagesSince(track.space, replica, base) : List.of();
        return new Changes(base, messages, replica.version());
    }

    /* An upload has the least content of others. If there can be none, it is better to keep too much than to lose a change. */
    private List<byte[]> messagesSince(String space, Replica replica, VersionVector base) {
        ReplicaLog log = ReplicaLog.of(replica);
        try {
            return log.upload(base, PART_BYTES, PART_BYTES, () -> client.spaces.storedMessages(space));
        } catch (CrdtException unreadable) {
            return replica.deltasSince(base);
        }
    }

    /** Sets aside, soon, what a replica that is being closed has beyond a version. Thread-safe. */
    void setAsideLate(String space, SyncReason reason, int generation, Replica closing, VersionVector kept) {
        VersionVector version = closing.version();
        if (version.get(closing.id()) <= kept.get(closing.id())) {
            return;
        }
        Changes late = new Changes(kept, closing.deltasSince(kept), version);
        client.post(() -> {
            try {
                keep(space, reason, generation, late);
            } catch (RuntimeException failure) { // onLost has got them
                Client.LOGGER.log(Level.WARNING, "changes of space '" + space + "' cannot be set aside", failure);
            }
        });
    }

    private void keep(String space, SyncReason reason, int generation, Changes changes) {
        if (!changes.messages().isEmpty()) {
            client.shelf.keep(space, changes.key(), reason, generation, changes.from(), changes.messages());
        }
    }
}
