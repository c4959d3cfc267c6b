// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.platform.Hex;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;

/**
 * Marks the replica IDs that have stayed in the pool after a restore, before a server ends that pool.
 *
 * <p>The store then ends their leases as a failover does. But a failover happens during a lease, whereas this restore may have happened
 * before the lease began. So the holder may have given the numbers of lost events to new ones.
 */
public final class MissedRestore {

    private MissedRestore() {}

    /**
     * Marks all replica IDs in the pool of a lease.
     *
     * @throws FencedException if the lease has ended. Nothing is marked then, since the store may have another pool
     */
    public static void mark(Store store, Store.Lease lease) throws FencedException {
        Map<String, byte[]> marks = new HashMap<>();
        store.identities().forEach(replicaId -> marks.put(markOf(replicaId), new byte[] {1}));
        LeaseMarks.write(store, lease, marks);
    }

    /** Whether a replica ID is marked. */
    public static boolean concerns(Store store, long replicaId) {
        return !LeaseMarks.isAbsent(store, markOf(replicaId));
    }

    private static String markOf(long replicaId) {
        return "restored/1/" + Hex.of(replicaId);
    }
}
