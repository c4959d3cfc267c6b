// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.checks.schedules.control.Scheduler.Task;
import org.crdt4j.internal.Thresholds;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.Subscription;

/** Replicas whose IDs, clocks and random numbers are the same in each run. */
final class Replicas {

    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** Only a wait that would never end reaches this limit. */
    static final Duration LIMIT = Duration.ofMinutes(1);

    /** Whether the thresholds are off, so that small objects suffice. */
    static final boolean ARE_SMALL = Thresholds.of(1) == 0;

    private Replicas() {}

    static ReplicaBuilder builder(long number) {
        return Replica.builder("r" + number)
                .random(new Random(number))
                .parts()
                .id(ReplicaId.of(number))
                .ticker(() -> 0)
                .time(Clock.fixed(NOW, ZoneOffset.UTC));
    }

    static Replica open(long number) {
        return builder(number).open();
    }

    static List<byte[]> pushes(Replica peer, Consumer<Replica> change) {
        List<byte[]> pushed = new ArrayList<>();
        Subscription sink = peer.onPush(pushed::add);
        change.accept(peer);
        sink.close();
        return pushed;
    }

    /** Runs a task that may find its replica closed. */
    static void unlessClosed(Task task) throws Exception {
        try {
            task.run();
        } catch (IllegalStateException refusal) {
            if (!refusal.getMessage().contains("is closed: it can still be read")) {
                throw refusal;
            }
        }
    }

    static void copy(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }
}
