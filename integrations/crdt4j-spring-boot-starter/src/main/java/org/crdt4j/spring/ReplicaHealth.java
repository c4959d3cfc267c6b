// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaStats;
import org.jspecify.annotations.Nullable;

/**
 * Whether a replica takes changes. Nothing that peers do makes it unhealthy: without any of them it can be read and changed.
 *
 * @param isUp false if only a restart helps: the storage has failed
 * @param details figures for people
 */
record ReplicaHealth(boolean isUp, Map<String, Object> details) {

    static ReplicaHealth of(Replica replica, @Nullable GossipNode node) {
        ReplicaStats stats = replica.stats();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("replica", replica.name());
        details.put("objects", stats.objects());
        details.put("unreadable", replica.unreadable().size());
        details.put("divergences", stats.divergences());
        details.put(
                "behind",
                stats.behind().values().stream().mapToLong(Long::longValue).sum());
        if (node != null) {
            details.put("peers", node.peers().size());
        }
        Optional<String> failure = replica.storageFailure();
        failure.ifPresent(reason -> details.put("storageFailure", reason));
        return new ReplicaHealth(failure.isEmpty(), details);
    }
}
