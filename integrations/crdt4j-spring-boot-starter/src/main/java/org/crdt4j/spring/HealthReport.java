// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaStats;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesStats;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * The content of a health entry, for any version of Spring Boot.
 *
 * @param details figures for people
 */
record HealthReport(boolean isUp, Map<String, Object> details) {

    private static final long MAX_FOLLOWER_DELAY_SECONDS = 300;

    /** Down only if a restart is the remedy: the storage has failed. Without peers a replica can still be read and changed. */
    static HealthReport of(Replica replica, @Nullable GossipNode node) {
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
            details.put("hasData", node.hasData());
        }
        Optional<String> failure = replica.storageFailure();
        failure.ifPresent(reason -> details.put("storageFailure", reason));
        return new HealthReport(failure.isEmpty(), details);
    }

    /** Down while a follower cannot reach its database, or a space has waited for it for minutes. */
    static HealthReport of(SpaceFollowers followers) {
        boolean isUp = true;
        Map<String, Object> details = new LinkedHashMap<>();
        for (SpaceFollower follower : followers.started()) {
            try {
                SpaceFollower.Lag lag = follower.lag();
                long seconds = lag.delay().toSeconds();
                isUp &= seconds <= MAX_FOLLOWER_DELAY_SECONDS;
                details.put(
                        follower.name(),
                        Map.of("waiting", lag.waiting(), "failing", lag.failing(), "delaySeconds", seconds));
            } catch (StoreException failure) {
                isUp = false;
                details.put(follower.name(), Map.of("error", String.valueOf(failure.getMessage())));
            }
        }
        return new HealthReport(isUp, details);
    }

    /** Down while changes are not stored, or stored ones cannot be read here. */
    static HealthReport of(Spaces spaces) {
        SpacesStats stats = spaces.stats();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("storing", stats.isStoring());
        details.put("loaded", stats.loaded());
        details.put("unconfirmed", stats.unconfirmed());
        details.put("behind", stats.behind());
        details.put("losses", stats.losses());
        return new HealthReport(stats.isStoring() && stats.behind() == 0, details);
    }
}
