// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.host.Role;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.Upkeep;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.snapshot.SnapshotSource;

/** The role of a process that synchronises the spaces of its store with a server. Thread-safe. */
public final class DeviceRole implements Role {

    final Client client;
    final Consumer<String> requireSnapshot;
    final BiFunction<String, ReplicaObjects, LostChangesException> lossByRestore;

    private final Leases leases;
    private final Diagnostics diagnostics;

    /**
     * Creates the role for a client.
     *
     * @param requireSnapshot asks for a snapshot of a space, however short its log is
     * @param lossByRestore creates the exception which reports that a space has returned to the state of a restored server
     */
    public DeviceRole(
            Client client,
            Leases leases,
            Diagnostics diagnostics,
            Consumer<String> requireSnapshot,
            BiFunction<String, ReplicaObjects, LostChangesException> lossByRestore) {
        this.client = client;
        this.leases = leases;
        this.diagnostics = diagnostics;
        this.requireSnapshot = requireSnapshot;
        this.lossByRestore = lossByRestore;
    }

    @Override
    public void prepareStore() {
        new FirstSignIn(client.spaces, client.device).run(leases.replicaId());
    }

    @Override
    public void schedule(Upkeep upkeep) {
        upkeep.pollWith(client.otherPrograms::checkSoon);
    }

    @Override
    public void connect() {
        diagnostics.onWriteFailure(client::storeFailed);
        client.start();
    }

    @Override
    public LoadedSpace newSpace(String space, LoadedSpace.Context context) {
        return new DeviceSpace(space, context, this);
    }

    @Override
    public SnapshotSource snapshotSource() {
        return new DeviceSnapshots(client);
    }

    /* The feed of a device only tells other programs of commits. */
    @Override
    public void dropped(LostChangesException loss) {}

    @Override
    public CompletableFuture<Void> disconnect() {
        return client.close();
    }

    @Override
    public void beforeLastCommits() {}
}
