// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Limits the bytes that the writes and reads of maps and sets allocate in a replica. The limits hold without a compiler too. */
final class MapsAndSetsAllocationTest {

    private static final int KEYS = 10_000;
    private static final int CALLS = 200;

    private final Replica replica = Replica.builder("shop").open();

    private record Kind(String name, BiConsumer<ReplicaObjects, Integer> write) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Kind> kinds() {
        Duration lease = Duration.ofDays(1);
        return Stream.of(
                new Kind("set", (objects, key) -> objects.set("o").add(key)),
                new Kind("map", (objects, key) -> objects.map("o").put(key, "value")),
                new Kind(
                        "expiring map",
                        (objects, key) -> objects.expiringMap("o").put(key, "value", lease)));
    }

    @AfterEach
    void close() {
        replica.close();
    }

    private static void assertEachAtMost(long bytes, String what, IntConsumer call) {
        Allocation.assertAtMost(
                CALLS * bytes,
                () -> {
                    for (int number = 0; number < CALLS; number++) {
                        call.accept(number);
                    }
                },
                CALLS + " times " + what);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void writesToALargeObject_betweenDigests(Kind kind) {
        for (int key = 0; key < KEYS; key++) {
            kind.write.accept(replica, key);
        }
        replica.onPush(message -> {});
        assertEachAtMost(1_800, "a write that is sent", number -> {
            if (number == 0) {
                replica.digest();
            }
            kind.write.accept(replica, 37 * number);
        });
        assertEachAtMost(8_000, "a transaction", number -> replica.update(tx -> kind.write.accept(tx, 37 * number)));
    }

    @Test
    void gettingASmallSet_doesNotSearchIt() {
        ReplicatedMap<String, Set<String>> roles = replica.map("roles");
        roles.put("ann", new HashSet<>(Set.of("read", "write", "share")));
        assertEachAtMost(32, "get", any -> assertTrue(roles.get("ann").isPresent()));
    }

    @Test
    void gettingASmallMap_createsNoEntries() {
        ReplicatedMap<String, Map<String, String>> profiles = replica.map("profiles");
        profiles.put("ann", new HashMap<>(Map.of("city", "Cork", "plan", "free", "language", "Irish")));
        assertEachAtMost(96, "get", any -> assertTrue(profiles.get("ann").isPresent()));
    }

    @Test
    void snapshotOfASet_isOneView() {
        ReplicatedSet<String> cart = replica.set("cart");
        cart.add("tea");
        assertEachAtMost(120, "snapshot", any -> assertEquals(1, cart.snapshot().size()));
    }

    @Test
    void forEachOfASnapshot_createsNothingForAnEntry_andLeavesOutRemovedKeys() {
        ReplicatedMap<Integer, String> prices = replica.map("prices");
        for (int key = 0; key < 1_000; key++) {
            prices.put(key, "free");
        }
        prices.remove(7);
        Map<Integer, String> snapshot = prices.snapshot();
        Map<Integer, String> visited = new HashMap<>();
        snapshot.forEach(visited::put);
        assertEquals(999, visited.size());
        assertEquals(snapshot, visited);
        Allocation.assertAtMost(200, () -> snapshot.forEach((key, value) -> {}), "forEach");
    }

    @Test
    void puttingBytes_copiesThemOnce() {
        ReplicatedMap<String, byte[]> images = replica.map("images");
        byte[] image = new byte[100];
        assertEachAtMost(1_300, "put", any -> images.put("logo", image));
        image[0] = 1;
        assertArrayEquals(new byte[100], images.get("logo").orElseThrow());
    }
}
