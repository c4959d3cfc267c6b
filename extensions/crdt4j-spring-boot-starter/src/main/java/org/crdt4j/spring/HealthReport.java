// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaStats;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesStats;
import org.crdt4j.spaces.store.Sampler;
import org.crdt4j.spring.ThreadFailures.Part;
import org.jspecify.annotations.Nullable;

/**
 * The content of a health entry, for any version of Spring Boot.
 *
 * @param details figures for people
 */
record HealthReport(boolean isUp, Map<String, Object> details) {

    private static final long MAX_FOLLOWER_DELAY_SECONDS = 300;
    private static final int MAX_REASONS = 10;
    private static final String THREAD_FAILURE = "threadFailure";

    /** Down only if a restart is the remedy: the storage has failed. Without peers a replica can still be read and changed. */
    static HealthReport of(Replica replica, @Nullable GossipNode node, ThreadFailures others) {
        ReplicaStats stats = replica.stats();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("replica", replica.name());
        details.put("objects", stats.objects());
        List<Refusal> unreadable = replica.unreadable();
        details.put("unreadable", unreadable.size());
        if (!unreadable.isEmpty()) {
            details.put(
                    "unreadableReasons",
                    unreadable.stream()
                            .limit(MAX_REASONS)
                            .map(refusal -> String.valueOf(refusal.reason().getMessage()))
                            .toList());
        }
        details.put("divergences", stats.divergences());
        details.put(
                "behind",
                stats.behind().values().stream().mapToLong(Long::longValue).sum());
        if (node != null) {
            details.put("peers", node.peers().size());
            details.put("hasData", node.hasData());
        }
        addThreadFailure(
                details,
                node == null ? Optional.empty() : node.threadFailure(),
                others,
                List.of(Part.EDITORS, Part.CACHE, Part.ACTUATOR));
        Optional<String> failure = replica.storageFailure();
        failure.ifPresent(reason -> details.put("storageFailure", reason));
        return new HealthReport(failure.isEmpty(), details);
    }

    /** Down while a follower cannot reach its database, or a space has waited for it for minutes. It uses the last figures. */
    static HealthReport of(SpaceFollowers followers) {
        boolean isUp = true;
        Map<String, Object> details = new LinkedHashMap<>();
        for (SpaceFollower follower : followers.started()) {
            Sampler.Sample<SpaceFollower.Lag> sample = follower.lags().sample();
            SpaceFollower.Lag lag = sample.value();
            Map<String, Object> figures = new LinkedHashMap<>();
            isUp &= sample.isCurrent();
            if (lag != null) {
                isUp &= lag.delay().toSeconds() <= MAX_FOLLOWER_DELAY_SECONDS;
                figures.put("waiting", lag.waiting());
                figures.put("failing", lag.failing());
                figures.put("delaySeconds", lag.delay().toSeconds());
            }
            figures.put("ageSeconds", sample.age().toSeconds());
            if (!sample.isCurrent()) {
                figures.put("error", Objects.requireNonNullElse(sample.failure(), "the database does not answer"));
            }
            follower.threadFailure().ifPresent(failure -> figures.put(THREAD_FAILURE, failure));
            details.put(follower.name(), figures);
        }
        return new HealthReport(isUp, details);
    }

    /** Down while changes are not stored, or stored ones cannot be read here. */
    static HealthReport of(Spaces spaces, ThreadFailures others) {
        SpacesStats stats = spaces.stats();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("storing", stats.isStoring());
        details.put("loaded", stats.loaded());
        details.put("unconfirmed", stats.unconfirmed());
        details.put("behind", stats.behind());
        details.put("losses", stats.losses());
        List<String> undeclared = spaces.undeclaredChanges();
        if (!undeclared.isEmpty()) {
            details.put("undeclaredChanges", undeclared);
        }
        addThreadFailure(details, spaces.threadFailure(), others, List.of(Part.CLIENTS, Part.EDITORS, Part.CACHE));
        return new HealthReport(stats.isStoring() && stats.behind() == 0, details);
    }

    /* It never changes the status. One request can cause it at all instances, and their restarts would lose data that has no storage. */
    private static void addThreadFailure(
            Map<String, Object> details, Optional<String> own, ThreadFailures others, List<Part> parts) {
        Stream<String> ofParts = parts.stream().flatMap(part -> others.of(part).map(failure -> part + ": " + failure));
        List<String> all = Stream.concat(own.stream(), ofParts).toList();
        if (!all.isEmpty()) {
            details.put(THREAD_FAILURE, String.join("; ", all));
        }
    }
}
