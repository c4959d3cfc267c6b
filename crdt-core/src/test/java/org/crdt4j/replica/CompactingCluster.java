// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;

/** Replicas that compact by themselves, on one virtual clock. */
final class CompactingCluster {

    private static final long START = Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();

    private long millis;
    private long replicas;

    Instant now() {
        return Instant.ofEpochMilli(START + millis);
    }

    void advance(Duration time) {
        millis += time.toMillis();
    }

    /** Returns a builder that takes its identity from the storage, or at random. */
    ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .time(this::now)
                .ticker(() -> millis * 1_000_000)
                .random(new Random(++replicas));
    }

    Replica open(String name) {
        return open(builder(name).id(ReplicaId.of(replicas)));
    }

    Replica open(ReplicaBuilder builder) {
        Replica replica = builder.open();
        replica.compact();
        return replica;
    }

    /** Lets the replicas compare until they have compacted what they can. */
    void settle(Replica... present) {
        run(Duration.ofSeconds(10), 8, present);
    }

    /** Lets days pass in which the replicas compare occasionally. */
    void days(int days, Replica... present) {
        run(Duration.ofHours(12), 2 * days, present);
        settle(present);
    }

    void run(Duration step, int steps, Replica... present) {
        for (int round = 0; round < steps; round++) {
            advance(step);
            compare(List.of(present));
        }
    }

    /** Each compares with its neighbour in a ring. */
    static void compare(List<Replica> ring) {
        for (int index = 0; index < ring.size(); index++) {
            Replica from = ring.get(index);
            byte[] digest = from.digest();
            if (ring.size() > 1) {
                Talk.deliver(from, ring.get((index + 1) % ring.size()), digest);
            }
        }
    }

    /** Returns the number of live dots of an object; a removed key of a map has one until it is compacted. */
    static long dots(Replica replica, String object) {
        return replica.explain(object).stream()
                .flatMap(explanation -> explanation.origins().stream())
                .mapToLong(Explanation.Origin::dots)
                .sum();
    }

    /** Returns the encoded size of an object, 0 if it was dropped. */
    static long bytes(Replica replica, String object) {
        return replica.explain(object).map(Explanation::bytes).orElse(0L);
    }
}
