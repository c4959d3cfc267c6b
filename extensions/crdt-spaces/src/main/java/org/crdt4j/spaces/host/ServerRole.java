// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.loaded.Upkeep;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.rights.StrandedRights;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.snapshot.ServerSnapshots;
import org.crdt4j.spaces.snapshot.SnapshotSource;
import org.crdt4j.spaces.store.Store;

/** The role of a process that has no server above it. Its store may be shared with other processes, and restored. Thread-safe. */
public final class ServerRole implements Role {

    private final Settings settings;
    private final Store store;
    private final Leases leases;
    private final LoadedSpaces spaces;
    private final StrandedRights strandedRights;

    public ServerRole(
            Settings settings, Store store, Leases leases, LoadedSpaces spaces, StrandedRights strandedRights) {
        this.settings = settings;
        this.store = store;
        this.leases = leases;
        this.spaces = spaces;
        this.strandedRights = strandedRights;
    }

    /* The key is made now, so that every backup has it, also one from before the first endpoint. */
    @Override
    public void prepareStore() {
        byte[] unused = Secrets.signingKey(store);
        strandedRights.recordReplicaIds(leases.current());
    }

    @Override
    public void schedule(Upkeep upkeep) {}

    @Override
    public void connect() {}

    @Override
    public LoadedSpace newSpace(String space, LoadedSpace.Context context) {
        return new ServerSpace(space, context, strandedRights);
    }

    @Override
    public SnapshotSource snapshotSource() {
        return new ServerSnapshots(settings, spaces);
    }

    /* A deletion is in the feed by itself. */
    @Override
    public void dropped(LostChangesException loss) {
        if (loss.reason() == LostChangesException.Reason.FENCED) {
            spaces.reader.reportAgain(loss.space());
        }
    }

    @Override
    public CompletableFuture<Void> disconnect() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void beforeLastCommits() {
        spaces.checkForRestore();
    }
}
