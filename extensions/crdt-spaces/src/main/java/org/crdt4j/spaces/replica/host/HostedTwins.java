// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.TwinOwner;
import org.crdt4j.replica.ReplicaBuilder;

/**
 * Owns what the replicas of a host keep for mutable values. A form stays open while its space or shard is unloaded, so the stored content of a
 * value is kept for as long as the application holds that value, or until the host is closed. Thread-safe.
 */
@InternalApi
public final class HostedTwins {

    private final TwinOwner owner = new TwinOwner();

    /** Starts without replicas. */
    public HostedTwins() {}

    /** Makes this the owner for the replicas of a builder. */
    public void adopt(ReplicaBuilder settings) {
        settings.parts().setTwinOwner(owner);
    }

    /** Frees the stored contents of the values that have been collected. A host calls this in its upkeep, even if nothing is loaded. */
    public static void dropUnused() {
        TwinOwner.dropUnused();
    }

    /** Frees the stored contents, because the host is closed. */
    public void release() {
        owner.release();
    }
}
