// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.Upkeep;
import org.crdt4j.spaces.snapshot.SnapshotSource;

/**
 * What differs between a process whose store has the authoritative data ({@link ServerRole}, with or without an endpoint) and a device that
 * synchronises its store with a server ({@code client.DeviceRole}). The role is chosen once, when the spaces are opened. Thread-safe.
 */
public interface Role {

    /** Prepares the store, before any space is loaded. */
    void prepareStore();

    /** Adds its work at intervals. */
    void schedule(Upkeep upkeep);

    /** Begins to use the network. */
    void connect();

    /** Creates an empty space, which is loaded next. */
    LoadedSpace newSpace(String space, LoadedSpace.Context context);

    /** Returns what decides when snapshots are made, and from what. */
    SnapshotSource snapshotSource();

    /** Takes a loss before the application hears of it. It must not block. */
    void dropped(LostChangesException loss);

    /** Stops using the network. The future completes when the role no longer uses the spaces. */
    CompletableFuture<Void> disconnect();

    /** Runs when closing is about to wait for the last commits. */
    void beforeLastCommits();
}
