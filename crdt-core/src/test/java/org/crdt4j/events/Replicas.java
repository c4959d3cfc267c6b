// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/** Three replicas with one clock that the test sets. Changes travel only when the test says so. */
final class Replicas {

    static final Instant START = Instant.parse("2026-03-02T00:00:00Z");
    static final Duration HOUR = Duration.ofHours(1);
    static final Duration DAY = Duration.ofDays(1);
    static final Lateness LATENESS = Lateness.of(HOUR);

    Instant now = START;
    final Replica a = open(1);
    final Replica b = open(2);
    final Replica c = open(3);
    final List<Replica> all = List.of(a, b, c);

    Replica open(int number) {
        return builder(number).open();
    }

    ReplicaBuilder builder(int number) {
        return Replica.builder("replica " + number)
                .parts()
                .id(new ReplicaId(number, 0))
                .time((InstantSource) () -> now)
                .ticker(() -> 0);
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    Instant ago(int seconds) {
        return now.minusSeconds(seconds);
    }

    static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    void sync() {
        send(b, a);
        send(c, a);
        send(a, b);
        send(a, c);
    }

    static Set<?> storedKeys(Replica replica, String name) {
        return ((Map<?, ?>) replica.plainValue(name).orElse(Map.of())).keySet();
    }
}
