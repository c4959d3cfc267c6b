// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.crdt4j.counter.ResettableCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The keys of a map that is gone leave the heap with their tombstones, and not only after the hour of the retention. */
final class CompactedKeysTest {

    private static final int KEYS = 600;

    private long millis;
    private final Replica one = open("one");
    private final Replica two = open("two");
    private final List<WeakReference<String>> keys = new ArrayList<>();

    private Replica open(String name) {
        return Replica.builder(name)
                .time(() -> Instant.parse("2030-01-01T00:00:00Z").plusMillis(millis))
                .ticker(() -> millis * 1_000_000)
                .recentEventBytes(0) // the recent changes have keys too, up to their own limit
                .timeToLive("idle/", Duration.ofMinutes(2))
                .forgetAfter(Duration.ofMinutes(2))
                .open();
    }

    @AfterEach
    void closeReplicas() {
        one.close();
        two.close();
    }

    @Test
    void deletedCounterMap_leavesTheHeap_andCanBeUsedAgain() {
        fill((replica, key) -> replica.counterMap("visits").increment(key));
        one.counterMap("visits").delete();
        assertKeysLeaveTheHeap();

        two.counterMap("visits").increment("key-7", 3);
        passMinutes(1);
        assertEquals(
                Map.of("key-7", BigInteger.valueOf(3)), one.counterMap("visits").snapshot());
    }

    @Test
    void expiredCounterMap_leavesTheHeap() {
        fill((replica, key) -> replica.counterMap("idle/visits").increment(key));
        assertKeysLeaveTheHeap();
    }

    @Test
    void deletedMapOfCounters_leavesTheHeap() {
        fill((replica, key) ->
                replica.mapOf("visits", ResettableCounter.type()).update(key, ResettableCounter::increment));
        one.mapOf("visits", ResettableCounter.type()).delete();
        assertKeysLeaveTheHeap();
    }

    private void fill(BiConsumer<Replica, String> write) {
        for (int number = 0; number < KEYS; number++) {
            String key = "key-" + number;
            keys.add(new WeakReference<>(key));
            write.accept(one, key);
        }
        passMinutes(1);
    }

    private void assertKeysLeaveTheHeap() {
        passMinutes(15);
        System.gc();
        long kept = keys.stream().filter(key -> key.get() != null).count();
        assertTrue(kept <= 1, kept + " of " + KEYS + " keys are still in the heap");
        Invariants.check(one);
        Invariants.check(two);
    }

    /* Does what two nodes do by themselves. */
    private void passMinutes(int minutes) {
        for (int round = 0; round < 6 * minutes; round++) {
            millis += 10_000;
            deliver(one.digest(), one, two);
            deliver(two.digest(), two, one);
            one.compact();
            two.compact();
        }
    }

    private static void deliver(byte[] message, Replica from, Replica to) {
        to.receive(message).replies().forEachRemaining(reply -> deliver(reply, to, from));
    }
}
