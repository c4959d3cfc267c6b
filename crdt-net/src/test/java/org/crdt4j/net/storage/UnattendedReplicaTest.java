// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that has no node, makes no digests and is never told to compact. */
@Tag("slow")
final class UnattendedReplicaTest {

    private static final long MINUTE = 60_000;

    @TempDir
    Path directory;

    private long now = 1_800_000_000_000L;

    private ReplicaBuilder inMemory() {
        return Replica.builder("unattended")
                .time(() -> Instant.ofEpochMilli(now))
                .ticker(() -> now * 1_000_000);
    }

    private ReplicaBuilder stored() {
        return inMemory().storage(DurableStorage.open(directory, Durability.PROCESS_CRASH));
    }

    private static void replaceCart(Replica replica, int cart) {
        replica.set("cart/" + cart).add("tea");
        replica.set("cart/" + (cart - 1)).delete();
    }

    private static void replaceKey(Replica replica, int key) {
        replica.map("sessions").put("session " + key, key);
        replica.map("sessions").remove("session " + (key - 1));
    }

    private long exportedBytes(Replica replica) throws IOException {
        replica.exportTo(directory.resolve("export"));
        return Files.size(directory.resolve("export"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletedObjects_goAfterTheRetention_withoutAnEvent(boolean isStored) {
        try (Replica replica = (isStored ? stored() : inMemory()).open();
                Replica follower = inMemory().open();
                Replica offline = inMemory().open()) {
            replica.onPush(follower::receive);
            replaceCart(replica, 0);
            replica.deltasSince(offline.version()).forEach(offline::receive);
            offline.set("cart/0").add("milk");
            for (int cart = 1; cart <= 300; cart++) {
                now += MINUTE;
                replaceCart(replica, cart);
            }
            for (Replica each : List.of(replica, follower)) {
                assertTrue(each.explain("cart/200").isEmpty());
                assertTrue(each.explain("cart/240").isPresent(), "it has been empty for less than an hour");
            }
            assertEquals(601, replica.version().get(replica.id()));

            offline.deltasSince(replica.version()).forEach(replica::receive);
            replica.deltasSince(offline.version()).forEach(offline::receive);
            for (Replica each : List.of(replica, offline)) {
                assertEquals(Set.of("cart/0", "cart/300"), each.names());
                assertEquals(Set.of("milk"), each.set("cart/0").snapshot());
            }
        }
    }

    @Test
    void objectThatIsFilledAgain_stays() {
        try (Replica replica = stored().open()) {
            replaceCart(replica, 0);
            now += MINUTE;
            replica.set("cart/0").delete();
            replica.set("cart/0").add("milk");
            now += 120 * MINUTE;
            replica.counter("visits").increment();
            assertEquals(Set.of("milk"), replica.set("cart/0").snapshot());
        }
    }

    @Test
    void retention_continuesOverTheRunsOfABriefJob() {
        int cart = 0;
        for (int run = 0; run < 12; run++) {
            now += 25 * MINUTE;
            try (Replica replica = stored().open()) {
                for (int left = 300; left > 0; left--) {
                    replaceCart(replica, cart++);
                }
                assertTrue(replica.stats().objects() <= 2_200, replica.stats()::toString);
                assertTrue(replica.explain("cart/" + Math.max(0, cart - 800)).isPresent());
                if (run % 4 == 3) {
                    replica.checkpoint();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    @Tag("long")
    void forgetAfter_boundsTheTraces_ofAServiceAndOfABriefJob(int runs) throws IOException {
        long[] bytes = new long[20];
        int key = 0;
        for (int hour = 0; hour < bytes.length; ) {
            try (Replica replica = stored().forgetAfter(Duration.ofHours(2)).open()) {
                for (int end = hour + bytes.length / runs; hour < end; hour++) {
                    for (int left = 200; left > 0; left--) {
                        replaceKey(replica, key++);
                    }
                    assertEquals(1, replica.map("sessions").size());
                    bytes[hour] = exportedBytes(replica);
                    now += 60 * MINUTE;
                }
            }
        }
        assertTrue(bytes[19] < 1.5 * bytes[5], Arrays.toString(bytes));
    }

    @Test
    void manyTraces_areLoggedOnce() {
        try (CapturedLog log = new CapturedLog();
                Replica replica = inMemory().open()) {
            for (int key = 0; key < 15_000; key++) {
                replaceKey(replica, key);
            }
            assertEquals(1, log.with("unattended", "forgetAfter").size(), log::toString);
        }
    }
}
