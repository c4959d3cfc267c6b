// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Closing a replica with a storage removes the entries whose lease has ended, and the listeners hear of that. */
final class LeasesAtCloseTest {
    private static final Duration LEASE = Duration.ofMinutes(5);

    private final Storage storage = new InMemoryStorage();
    private final List<String> heard = new ArrayList<>();
    private Duration passed = Duration.ZERO;

    private ReplicaBuilder builder() {
        return Replica.builder("theatre")
                .storage(storage)
                .ticker(() -> passed.toNanos())
                .time(() -> Instant.parse("2027-01-01T00:00:00Z").plus(passed));
    }

    private static void onEnd(Replica replica, Consumer<String> listener) {
        replica.<String, String>expiringMap("holds")
                .onChange(event -> event.change().removed().keySet().forEach(listener));
    }

    @Test
    void listener_hearsOfTheEndOnce_andCanStillWrite() {
        try (Replica replica = builder().open()) {
            onEnd(replica, replica.<String>set("free")::add);
            replica.expiringMap("holds").put("row 1", "ann", LEASE);
            replica.expiringMap("holds").put("row 2", "bob", LEASE.multipliedBy(3));
            passed = LEASE.multipliedBy(2);
        }

        try (Replica again = builder().open()) {
            onEnd(again, heard::add);
            again.expire();
            assertEquals(Set.of("row 1"), again.set("free").snapshot());
        }
        assertEquals(List.of(), heard);
    }

    @Test
    void leaseThatEndsWhileTheReplicaCloses_isHeardToo() {
        try (Replica replica = builder().open()) {
            onEnd(replica, key -> {
                heard.add(key);
                passed = LEASE.multipliedBy(4);
            });
            replica.expiringMap("holds").put("row 1", "ann", LEASE);
            replica.expiringMap("holds").put("row 2", "bob", LEASE.multipliedBy(3));
            passed = LEASE.multipliedBy(2);
        }

        assertEquals(List.of("row 1", "row 2"), heard);
    }

    @Test
    void executorOfTheListeners_getsTheCall() {
        List<Runnable> tasks = new ArrayList<>();
        try (Replica replica = builder().listenerExecutor(tasks::add).open()) {
            replica.expiringMap("holds").put("row 1", "ann", LEASE);
            onEnd(replica, heard::add);
            passed = LEASE.multipliedBy(2);
        }

        tasks.forEach(Runnable::run);

        assertEquals(List.of("row 1"), heard);
    }
}
