// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.replica.host.OwnChanges;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Deletes one space from the device, and sets its unsent changes aside. Both are one commit, which fails if the log has grown since the changes
 * were taken from it. So whenever the program ends, each change that the device has stored is either in the space or set aside.
 *
 * <p>The application may change the loaded copy until that is closed. The store refuses these changes, so they become further pieces of work.
 * The queue of its track owns this, except where a method says otherwise.
 */
final class SpaceDeletion implements LastChanges.Keeper {

    /**
     * What was taken from the loaded copy.
     *
     * @param version the events that are set aside, or that the server has
     * @param edits the count of the local changes at that moment
     */
    private record Taken(
            Store.Head head, VersionVector version, long edits, OwnChanges changes, OwnChanges.Sources sources) {}

    private final Client client;
    private final Track track;
    private final SyncReason reason;
    private final VersionVector atServer;
    private final int generation;

    /* The thread that closes the copy reads this. */
    private volatile @Nullable Taken taken;

    /* the number of the last change of the copy when the changes were taken */
    private long lastChange;

    private SetAsideStore.@Nullable Edit stored;

    /** Prepares the deletion of a space of which the server has some version. */
    SpaceDeletion(Client client, Track track, SyncReason reason, VersionVector atServer) {
        this.client = client;
        this.track = track;
        this.reason = reason;
        this.atServer = atServer;
        generation = track.cursor.signed().generation();
    }

    /** Makes the store delete the space. */
    void delete(LoadedSpace loaded) {
        if (reason.kind() == SyncReason.Kind.NO_ACCESS) {
            bringToThePresent(loaded);
        }
        if (tryToDelete(loaded)) {
            return;
        }
        /* An application that keeps writing would make each attempt fail, so it has to wait from now on. */
        ReplicaHost.of(loaded.replica()).atomically(() -> {
            boolean isDeleted = false;
            while (!isDeleted) {
                isDeleted = tryToDelete(loaded);
            }
            return true;
        });
    }

    /* A change that got the present time only at its return would overrule the changes that its user makes meanwhile. */
    private void bringToThePresent(LoadedSpace loaded) {
        boolean unused = ReplicaHost.of(loaded.replica())
                .atomically(() -> new Backlog(track, loaded, atServer).bringToThePresent());
    }

    private boolean tryToDelete(LoadedSpace loaded) {
        Taken now = ReplicaHost.of(loaded.replica()).atomically(() -> {
            Taken found = take(loaded);
            lastChange = DeviceSpace.of(loaded).lastChanges.lastNumber();
            return found;
        });
        taken = now;
        if (now.head.generation() != loaded.generation().number()) {
            return true;
        }
        stored = client.setAsideStore.replaceSpace(track, now.head, now.version, reason, now.changes);
        if (stored != null && reason.kind() == SyncReason.Kind.NO_ACCESS) {
            DeviceSpace.of(loaded).lastChanges.keptUpTo(lastChange);
        }
        return stored != null;
    }

    private Taken take(LoadedSpace loaded) {
        Replica replica = loaded.replica();
        Store store = client.spaces.deviceStore();
        LogRead rest = new LogRead(store, track.space, loaded.head().position());
        if (rest.head.generation() != loaded.generation().number()) {
            /* Another program has deleted the space, and has set aside all that was stored. */
            OwnChanges.Sources none = noSources(client, track.space);
            return new Taken(rest.head, DeviceSpace.of(loaded).storedVersion(), track.sentEdits, OwnChanges.NONE, none);
        }
        VersionVector before = replica.version();
        LogRead.Refused unused = rest.applyTo(replica); // what another program has stored
        client.otherPrograms.read(track.space, before, replica.version());
        Taken last = taken;
        if (last != null
                && last.version.equals(replica.version())) { // taking the changes again might make events again
            return new Taken(rest.head, last.version, last.edits, last.changes, last.sources);
        }
        DeviceLog log = DeviceSpace.of(loaded).readLog();
        log.beginWith(OwnDefaults.writtenIn(
                client, track.space, ReplicaHost.of(replica).initial().inDoubt(atServer)));
        OwnChanges.Sources sources = log.sources(UnsentNotes.read(store, track.space, atServer));
        OwnChanges changes = client.tracks.hasOwnEvents(track, atServer, replica.version())
                ? OwnChanges.since(replica, atServer.meet(replica.version()), sources)
                : OwnChanges.NONE;
        return new Taken(rest.head, replica.version(), track.edits.get(), changes, sources);
    }

    private static OwnChanges.Sources noSources(Client client, String space) {
        return new OwnChanges.Sources(
                List.of(), List.of(), client.spaces.settings().replica(space));
    }

    /** Shows the result in the reports, once the store has deleted the space. */
    void show() {
        Taken last = taken;
        track.editsSetAside = last == null ? Track.NO_EDIT : last.edits;
        if (stored == null) {
            client.setAsideStore.load(); // the work that the other program has set aside
        } else {
            client.setAsideStore.show(stored);
        }
    }

    /** Sets aside what the application has changed since the changes were taken. Thread-safe. */
    @Override
    public CompletableFuture<Boolean> keep(Replica copy, VersionVector passedOn) {
        Taken last = taken;
        if (last == null) {
            return CompletableFuture.completedFuture(false);
        }
        Late late = Late.of(copy, last.version.join(passedOn), last.sources);
        return store(client, track.space, () -> late.keep(client, track.space, reason, generation));
    }

    /** Corrects the count of the unsent changes. Thread-safe. */
    @Override
    public void closed() {
        Taken last = taken;
        if (last != null) {
            track.post(() -> end(last));
        }
    }

    private void end(Taken last) {
        if (track.editsSetAside == last.edits) {
            track.editsSetAside = Track.NO_EDIT;
        }
        if (track.hasUnsent()) { // the count may include changes of the closed copy
            track.sentEdits = client.spaces.use(
                    track.space,
                    loaded -> ReplicaHost.of(loaded.replica())
                            .atomically(
                                    () -> loaded.replica().version().isEmpty() ? track.edits.get() : track.sentEdits));
        }
        client.rounds.publish(track);
    }

    /**
     * Sets aside what a replica has beyond the stored version, since another program has deleted a generation of its space from the device.
     * Thread-safe.
     *
     * @return whether the changes are stored as work that awaits access
     */
    static CompletableFuture<Boolean> deletedByAnother(
            Client client, String space, int generationOnDevice, Replica copy, VersionVector stored) {
        Late late = Late.of(copy, stored, noSources(client, space));
        return store(client, space, () -> {
            OptionalInt revoked = client.setAsideStore.revokedAt(space, generationOnDevice);
            SyncReason reason = revoked.isPresent() ? Reasons.NO_ACCESS : Reasons.DROPPED_BY_ANOTHER;
            return late.keep(client, space, reason, revoked.orElse(-1));
        });
    }

    /* The result is false if the step fails, or if the client is closed before it. */
    private static CompletableFuture<Boolean> store(Client client, String space, BooleanSupplier step) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        client.trackAsItIs(space)
                .queue
                .post(
                        () -> {
                            try {
                                result.complete(step.getAsBoolean());
                            } catch (RuntimeException failure) { // onLost has got them
                                Client.LOGGER.log(
                                        Level.WARNING, "changes of space '" + space + "' cannot be set aside", failure);
                            } finally {
                                result.complete(false);
                            }
                        },
                        () -> result.complete(false));
        return result;
    }

    /** The changes of a copy that are neither in the store nor set aside; perhaps none. */
    private record Late(String key, OwnChanges changes) {

        static Late of(Replica copy, VersionVector kept, OwnChanges.Sources sources) {
            long lastEvent = copy.version().get(copy.id());
            return new Late(
                    "late " + copy.id() + " " + lastEvent,
                    lastEvent <= kept.get(copy.id()) ? OwnChanges.NONE : OwnChanges.since(copy, kept, sources));
        }

        /** Sets them aside, and returns whether they await access. */
        boolean keep(Client client, String space, SyncReason reason, int generation) {
            if (!changes.objects().isEmpty()) {
                client.setAsideStore.keep(space, key, reason, generation, changes);
            }
            return reason.kind() == SyncReason.Kind.NO_ACCESS;
        }
    }
}
