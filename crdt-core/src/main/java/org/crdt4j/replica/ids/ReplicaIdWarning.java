// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.util.function.IntSupplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;

/** Logs once that the replica IDs of ended processes pile up, and names the causes. Guarded by the replica's lock. */
public final class ReplicaIdWarning implements Upkeep {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    /* Three processes reach this after 100 deployments. A counter that all of them have changed then takes about 7 kB. */
    private static final int MANY = 300;

    private final String replica;
    private final ReplicaState state;
    private final IntSupplier running;
    private boolean hasWarned;

    /**
     * Creates the warning for a replica.
     *
     * @param running how many members of its cluster may be running; 0 without a node
     */
    public ReplicaIdWarning(String replica, ReplicaState state, IntSupplier running) {
        this.replica = replica;
        this.state = state;
        this.running = running;
    }

    /* Retired replica IDs count too, since they stay in the objects that they changed. */
    @Override
    public void beforeDigest() {
        if (hasWarned) {
            return;
        }
        int replicaIds = state.version().size();
        if (replicaIds < MANY || replicaIds - running.getAsInt() < MANY) {
            return;
        }
        hasWarned = true;
        LOGGER.log(
                Level.WARNING,
                "{0}: {1} replica IDs have changed this data, and each stays in every counter that it has changed, also when it is"
                        + " retired. Unless you have that many replicas, your processes leave replica IDs behind. That has three causes: a"
                        + " process without a storage is killed instead of ending with leave(); it writes before awaitData has"
                        + " returned true; or its storage is not used again, as on a volume that is empty at each start",
                replica,
                replicaIds);
    }

    @Override
    public void beforeDeltas(VersionVector seen) {
        beforeDigest();
    }
}
