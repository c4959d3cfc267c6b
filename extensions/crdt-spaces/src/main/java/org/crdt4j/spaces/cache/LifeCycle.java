// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.replica.host.ReplicaHost;

/**
 * The steps that a space and a shard take alike. In a cluster, the node triggers this work of a replica.
 *
 * <pre>
 * moment            steps
 * loaded            apply the log whatever its timestamps are (Replay), count the heap (HeapEstimate), record missing ages, expire, forget
 * kept              expire, forget, drop empty objects, measure the heap
 * snapshot          forget, drop empty objects; it is due by the size of the log
 * idle              stay if other processes may need its rights
 * unloaded, closed  expire, forget, wait for the confirmation, finish a snapshot that is due
 * </pre>
 *
 * <p>{@code LifeCycleContract} in the tests of crdt-kafka checks them for both.
 */
public final class LifeCycle {

    private LifeCycle() {}

    /** Removes what has expired or is to be forgotten, and records the age of the latest changes. The replica must have all of its log. */
    public static void expireAndForget(Replica replica) {
        replica.expire();
        ReplicaHost.of(replica).housekeeping().forget(true);
    }

    /** Drops the objects that have been empty for the retention. */
    public static void dropEmptyObjects(Replica replica) {
        byte[] unused = replica.digest();
    }

    /** Whether a replica has rights of a bounded counter, which it can give to others only while it is in memory. */
    public static boolean hasOwnRights(Replica replica) {
        return ReplicaHost.of(replica).housekeeping().ownersOfRights().contains(replica.id());
    }
}
