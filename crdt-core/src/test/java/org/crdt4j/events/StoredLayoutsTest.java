// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.MultiValueRegister;
import org.junit.jupiter.api.Test;

/** Directories and peers have these keys and lists. A layout that has to change gets a new number. */
final class StoredLayoutsTest {

    private static final Instant FIRST = Replicas.START;
    private static final Instant SECOND = FIRST.plusSeconds(1);
    private static final long HASH_OF_TEXT = 5263195954076761599L;

    private final Replicas world = new Replicas();

    private void assertStored(String key, Object... fields) {
        world.sync();
        var rows = world.c.object("events", ObservedRemoveMap.of(MultiValueRegister.type()));
        Object stored = rows.read(map -> map.get(key).orElseThrow().value());
        assertEquals(Set.of(Arrays.asList(fields)), stored);
    }

    private static List<?> text(Instant time) {
        return List.of(time, HASH_OF_TEXT, "text");
    }

    @Test
    void latestValue() {
        LatestValues<String> values = LatestValues.of(world.a, "events", Replicas.LATENESS, Replicas.DAY);
        values.put("k", "text", FIRST);
        assertStored("k", 1, FIRST, text(FIRST));
        values.remove("k", SECOND);
        assertStored("k", 1, SECOND, null);
    }

    @Test
    void caseAndLease() {
        Cases<String> cases = Cases.of(world.a, "events", Replicas.LATENESS, Replicas.DAY);
        cases.confirm("k", "bank", SECOND);
        assertStored("k", 2, null, Set.of(), Set.of("bank"), Set.of(), SECOND, 0);
        cases.open("k", "text", Set.of("bank"), FIRST);
        cases.upkeep((key, subject) -> {});
        cases.reject("k", "fraud", FIRST);
        assertStored("k", 2, text(FIRST), Set.of("bank"), Set.of("bank"), Set.of("fraud"), SECOND, 1);
        for (int round = 0; round < 2; round++) {
            Cases.of(world.b, "events", Replicas.LATENESS, Replicas.DAY).upkeep((key, subject) -> {});
            world.pass(Replicas.HOUR);
        }
        assertStored("", 6, 1L, 1L, FIRST, Map.of(2L, FIRST.plus(Replicas.HOUR)));
        cases.upkeep((key, subject) -> {});
        assertStored("k", 2, text(FIRST), Set.of("bank"), Set.of("bank"), Set.of("fraud"), world.now, 2);
        assertStored("", 6, 2L, 1L, null, Map.of());
    }

    @Test
    void post() {
        Feed<String> feed = Feed.of(world.a, "events", Replicas.LATENESS, Replicas.DAY);
        feed.edit("k", "text", SECOND);
        assertStored("k", 3, SECOND, null, text(SECOND), true, false);
        feed.reply("k", "parent", "draft", FIRST);
        feed.delete("k", SECOND);
        assertStored("k", 3, FIRST, "parent", null, false, false);
        feed.post("parent", "text", FIRST);
        assertStored("parent", 3, FIRST, "", text(FIRST), false, false);
    }

    @Test
    void bookingAndBalance() {
        Stock stock = Stock.of(world.a, "events", Replicas.LATENESS, Replicas.HOUR);
        stock.deliver("a/b", "5%", 3, FIRST);
        assertStored("a%2Fb/5%25/delivery", 4, FIRST, 3, 0L, null, 0);
        stock.order("a/b", "k", 7, FIRST);
        stock.cancel("a/b", "k", SECOND);
        world.pass(Replicas.DAY);
        stock.upkeep(world.now, (key, order) -> {
            throw new IllegalStateException("no mail");
        });
        assertStored("a%2Fb/k/order", 4, FIRST, -7, 3_600_000L, SECOND, 1);
        stock.upkeep(world.now, (key, order) -> {});
        assertStored("a%2Fb/k/order", 4, FIRST, -7, 3_600_000L, SECOND, 2);
        assertStored("a%2Fb", 5, FIRST, 3L);
    }

    @Test
    void refundAdjustmentAndShipment() {
        Cases<String> cases = Cases.of(world.a, "events", Replicas.LATENESS, Replicas.DAY);
        cases.open("k", "text", Set.of("bank"), FIRST);
        cases.confirm("k", "bank", FIRST);
        cases.reject("k", "fraud", FIRST);
        cases.withRefunds((key, refund) -> {}).upkeep((key, subject) -> {});
        assertStored("k", 7, text(FIRST), Set.of("bank"), Set.of("bank"), Set.of("fraud"), FIRST, 2, Set.of("bank"));
        cases.delete();
        Stock stock = Stock.of(world.a, "events", Replicas.LATENESS, Replicas.DAY);
        stock.adjust("a", "k", 3, FIRST);
        assertStored("a/k/adjustment", 4, 8, FIRST, 3);
        stock.order("a", "k", 2, SECOND);
        world.pass(Replicas.DAY);
        stock.withShipments((key, order) -> {}).upkeep(world.now, (key, order) -> {});
        assertStored("a/k/order", 4, SECOND, -2, 86_400_000L, null, 0);
        assertStored("a/k/served", 9, SECOND, 2, true);
    }
}
