// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The rows of docs/guide/from-redis.md, and the differences that it names. */
final class FromRedisTest {

    record Rating(@MergeAs(Kind.COUNTER) double score) {}

    record Price(@MergeAs(Kind.COUNTER) BigDecimal amount) {}

    private Instant time = Instant.parse("2026-01-01T00:00:00Z");
    private final Replica eu = open("eu", 1);
    private final Replica us = open("us", 2);

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    @Test
    void commands_haveTheirCalls() {
        List<String> notified = new ArrayList<>();
        eu.onChange("cart/", change -> notified.add(change.name()));
        eu.register("motto").assign("tea first");
        eu.expiringMap("codes").put("ann", "4711", Duration.ofMinutes(1));
        eu.counter("visits").increment(3);
        eu.map("settings").put("theme", "dark");
        eu.list("log").add("started");
        eu.distinctCount("visitors").add("ann");
        eu.update(tx -> {
            tx.set("cart/ann").add("tea");
            tx.counterMap("sold").increment("tea", 2);
        });
        sync();

        assertEquals(Optional.of("tea first"), us.register("motto").value());
        assertEquals(Optional.of("4711"), us.expiringMap("codes").get("ann"));
        assertEquals(3, us.counter("visits").value());
        assertEquals(Map.of("theme", "dark"), us.map("settings").snapshot());
        assertEquals(List.of("started"), us.list("log").snapshot());
        assertEquals(1, us.distinctCount("visitors").estimate());
        assertTrue(us.set("cart/ann").contains("tea"));
        assertEquals(2, us.counterMap("sold").get("tea"));
        assertEquals(List.of("cart/ann"), us.names("cart/").toList());
        assertEquals(List.of("cart/ann"), notified);
    }

    @Test
    void delete_keepsAConcurrentChange_evenAnEarlierOne() {
        eu.counter("visits").increment(5);
        eu.map("settings").put("theme", "dark");
        sync();
        us.counter("visits").increment(2);
        us.map("settings").put("font", "serif");
        pass(Duration.ofSeconds(1));
        eu.counter("visits").delete();
        eu.map("settings").delete();
        sync();

        for (Replica replica : List.of(eu, us)) {
            assertEquals(2, replica.counter("visits").value());
            assertEquals(Map.of("font", "serif"), replica.map("settings").snapshot());
        }
    }

    @Test
    void removeOfAMap_beatsAnEarlierConcurrentPut_andLosesAgainstALaterOne() {
        us.map("settings").put("theme", "dark");
        pass(Duration.ofSeconds(1));
        eu.map("settings").remove("theme");
        eu.map("settings").remove("font");
        pass(Duration.ofSeconds(1));
        us.map("settings").put("font", "serif");
        sync();

        assertEquals(Map.of("font", "serif"), eu.map("settings").snapshot());
        assertEquals(Map.of("font", "serif"), us.map("settings").snapshot());
    }

    @Test
    void removeOfACounterMapOrASet_keepsAnEarlierConcurrentChange() {
        eu.counterMap("sold").increment("tea", 5);
        eu.set("tags").add("new");
        sync();
        us.counterMap("sold").increment("tea", 2);
        us.set("tags").add("new");
        pass(Duration.ofSeconds(1));
        eu.counterMap("sold").remove("tea");
        eu.set("tags").remove("new");
        sync();

        assertEquals(2, eu.counterMap("sold").get("tea"));
        assertEquals(Set.of("new"), eu.set("tags").snapshot());
    }

    @Test
    void timeToLive_beginsAgainWithEachChange_butNotWithARead() {
        eu.counter("hits/ann").increment();
        pass(Duration.ofMinutes(8));
        eu.counter("hits/ann").increment();
        pass(Duration.ofMinutes(8));
        assertEquals(2, eu.counter("hits/ann").value());

        pass(Duration.ofMinutes(4));
        assertEquals(0, eu.counter("hits/ann").value());
    }

    @Test
    void eachEntryOfAnExpiringMap_hasItsOwnLease() {
        eu.expiringMap("codes").put("ann", "4711", Duration.ofMinutes(1));
        eu.expiringMap("codes").put("bob", "0815", Duration.ofMinutes(3));
        pass(Duration.ofMinutes(2));

        assertEquals(Map.of("bob", "0815"), eu.expiringMap("codes").snapshot());
        assertFalse(eu.expiringMap("codes").renew("ann"));
    }

    @Test
    void decimalCounter_isRefused() {
        for (Runnable write : List.<Runnable>of(
                () -> eu.record("rating", Rating.class).create(new Rating(1.5)),
                () -> eu.record("price", Price.class).create(new Price(new BigDecimal("1.50"))))) {
            String message =
                    assertThrows(IllegalArgumentException.class, write::run).getMessage();
            assertTrue(message.contains("long"), message);
        }
    }

    @Test
    void scoresInHundredths_addUp_whereasDecimalValuesReplaceEachOther() {
        eu.counterMap("scores").increment("ann", 150);
        eu.map("decimals").put("ann", 1.5);
        pass(Duration.ofSeconds(1));
        us.counterMap("scores").increment("ann", 225);
        us.map("decimals").put("ann", 2.25);
        sync();

        assertEquals(375, eu.counterMap("scores").get("ann"));
        assertEquals(Optional.of(2.25), eu.map("decimals").get("ann"));
    }

    private Replica open(String name, int seed) {
        return Replica.builder(name)
                .random(new Random(seed))
                .time(() -> time)
                .ticker(() -> time.toEpochMilli() * 1_000_000)
                .timeToLive("hits/", Duration.ofMinutes(10))
                .open();
    }

    private void pass(Duration duration) {
        eu.expire();
        time = time.plus(duration);
        eu.expire();
    }

    private void sync() {
        eu.deltasSince(us.version()).forEach(us::receive);
        us.deltasSince(eu.version()).forEach(eu::receive);
    }
}
