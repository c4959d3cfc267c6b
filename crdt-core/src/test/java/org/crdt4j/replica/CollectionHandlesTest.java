// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** What the handles of sets, lists and maps share with the collections of {@code java.util}. */
class CollectionHandlesTest {

    private final Replica replica = Replica.builder("eu").open();

    @Test
    void map_offersWhatAMapOffers() {
        ReplicatedMap<String, Integer> ages = replica.map("ages");
        assertTrue(ages.isEmpty());
        ages.putAll(Map.of("ann", 41, "bob", 7));
        ages.putAll(Map.of());
        assertFalse(ages.isEmpty());
        assertTrue(ages.containsKey("ann"));
        assertFalse(ages.containsKey("carl"));
        Map<String, Integer> seen = new HashMap<>();
        ages.forEach(seen::put);
        assertEquals(Map.of("ann", 41, "bob", 7), seen);
        ages.clear();
        assertTrue(ages.isEmpty());
        ages.put("ann", 42);
        assertEquals(Map.of("ann", 42), ages.view());
    }

    @Test
    void getOrDefault_writesNothing() {
        ReplicatedMap<String, String> settings = replica.map("settings");
        assertEquals("en", settings.getOrDefault("language", "en"));
        assertTrue(settings.isEmpty());
        settings.put("language", "es");
        assertEquals("es", settings.getOrDefault("language", "en"));
    }

    @Test
    void expiringMap_isClearedAtAllReplicas() {
        Replica other = Replica.builder("us").open();
        ReplicatedExpiringMap<String, String> present = replica.expiringMap("present");
        replica.onPush(other::receive);
        present.put("ann", "here", Duration.ofDays(1));
        present.put("bob", "there", Duration.ofDays(1));
        assertEquals(2, other.expiringMap("present").size());
        present.clear();
        assertTrue(present.isEmpty());
        assertTrue(other.expiringMap("present").isEmpty());
    }

    @Test
    void mapOf_countsItsKeys_andALogCanBeIterated() {
        var carts = replica.mapOf("carts", AddWinsSet.<String>type());
        carts.update("ann", cart -> cart.addAll(List.of("tea", "milk")));
        assertEquals(1, carts.size());
        ReplicatedLog<String> log = replica.causalLog("log");
        log.append("first");
        log.append("second");
        assertEquals("first second", String.join(" ", log));
        assertEquals(List.of("first", "second"), log.stream().toList());
    }

    @Test
    void severalEntries_areOneMessage() {
        ReplicatedMap<String, Integer> ages = replica.map("ages");
        List<byte[]> pushes = new ArrayList<>();
        replica.onPush(pushes::add);
        ages.putAll(Map.of("ann", 41, "bob", 7));
        ages.clear();
        assertEquals(2, pushes.size());
    }

    @Test
    void entriesOfWhichOneCannotBeSent_areAllRefused() {
        ReplicatedMap<String, Object> map = replica.map("map");
        assertThrows(IllegalArgumentException.class, () -> map.putAll(Map.of("a", 1, "b", new Thread())));
        assertTrue(map.isEmpty());
    }

    @Test
    void entriesOfWhichOneIsNull_areAllRefused() {
        ReplicatedMap<String, Integer> map = replica.map("map");
        Map<String, Integer> entries = new LinkedHashMap<>(Map.of("a", 1));
        entries.put("b", null);
        assertThrows(NullPointerException.class, () -> map.putAll(entries));
        entries.put("b", 2);
        entries.put(null, 3);
        assertThrows(NullPointerException.class, () -> map.putAll(entries));
        assertTrue(map.isEmpty());
    }

    @Test
    void set_canBeGoneThrough() {
        ReplicatedSet<Integer> numbers = replica.set("numbers");
        assertTrue(numbers.isEmpty());
        numbers.addAll(List.of(1, 2, 3));
        assertFalse(numbers.isEmpty());
        int sum = 0;
        for (int number : numbers) {
            numbers.remove(number);
            sum += number;
        }
        assertEquals(6, sum, "an iteration sees the set as it was when it began");
        assertEquals(0, numbers.stream().count());
    }

    @Test
    void everyCollection_hasAViewThatFollowsIt() {
        ReplicatedSet<String> set = replica.set("set");
        ReplicatedGrowOnlySet<String> grown = replica.growOnlySet("grown");
        ReplicatedList<String> list = replica.list("list");
        ReplicatedMovableList<String> movable = replica.movableList("movable");
        ReplicatedLog<String> log = replica.causalLog("log");
        List<Collection<String>> views =
                List.of(set.elements(), grown.elements(), list.elements(), movable.elements(), log.items());
        assertTrue(list.isEmpty() && movable.isEmpty() && log.isEmpty());
        set.add("x");
        grown.add("x");
        list.add("x");
        movable.add("x");
        log.append("x");
        assertFalse(list.isEmpty() || movable.isEmpty() || log.isEmpty());
        for (Collection<String> view : views) {
            assertEquals(List.of("x"), List.copyOf(view));
            assertThrows(UnsupportedOperationException.class, () -> view.add("y"));
        }
    }

    @Test
    void everyMap_hasAViewThatFollowsIt() {
        ReplicatedMap<String, Integer> map = replica.map("map");
        ReplicatedExpiringMap<String, Integer> expiring = replica.expiringMap("expiring");
        ReplicatedCounterMap<String> counters = replica.counterMap("counters");
        ReplicatedMultiMap<String, Integer> multiMap = replica.multiMap("multiMap");
        ReplicatedMapOf<String, AddWinsSet<Integer>, SetChange<Integer>> sets =
                replica.mapOf("sets", AddWinsSet.type());
        List<MapHandle<String, ?, ?>> handles =
                List.<MapHandle<String, ?, ?>>of(map, expiring, counters, multiMap, sets);
        List<Map<String, ?>> views =
                List.<Map<String, ?>>of(map.view(), expiring.view(), counters.view(), multiMap.view(), sets.view());
        handles.forEach(handle -> assertTrue(handle.isEmpty(), handle.name()));
        map.put("k", 1);
        expiring.put("k", 1, Duration.ofMinutes(1));
        counters.increment("k");
        multiMap.put("k", 1);
        sets.update("k", set -> set.add(1));
        List<Object> values = List.of(1, 1, BigInteger.ONE, Set.of(1), Set.of(1));
        for (int index = 0; index < handles.size(); index++) {
            Map<String, ?> view = views.get(index);
            assertEquals(Map.of("k", values.get(index)), view);
            assertEquals(values.get(index), view.get("k"));
            assertNull(view.get("other"));
            assertTrue(handles.get(index).containsKey("k"));
            assertFalse(handles.get(index).containsKey("other"));
            assertThrows(UnsupportedOperationException.class, view::clear);
        }
    }

    @Test
    void momentsOfEvents_canBeInstants() {
        Instant early = Instant.parse("2024-05-01T10:00:00.123456Z");
        ReplicatedMap<String, String> map = replica.map("map");
        map.put("k", "new", early.plusMillis(1));
        map.put("k", "old", early);
        assertEquals(Optional.of("new"), map.get("k"));
        map.remove("k", early);
        assertEquals(Optional.of("new"), map.get("k"));
        map.remove("k", early.plusMillis(2));
        assertTrue(map.isEmpty());
        ReplicatedRegister<String> register = replica.register("register");
        register.assign("new", early.plusMillis(1));
        register.assign("old", early);
        assertEquals(Optional.of("new"), register.value());
        ReplicatedLog<String> log = replica.causalLog("log");
        log.append("second", early.plusMillis(1), List.of());
        log.append("first", early, List.of());
        assertEquals(List.of("first", "second"), log.items());
        assertEquals(1, log.settled(early.plusMillis(1)).size());
        assertEquals(
                early.toEpochMilli(), log.entries().get(0).time().toInstant().toEpochMilli());
        assertThrows(IllegalArgumentException.class, () -> map.put("k", "v", Instant.EPOCH.minusNanos(1)));
        assertThrows(IllegalArgumentException.class, () -> map.put("k", "v", Instant.MAX));
        assertEquals(
                HybridTimestamp.of(HybridTimestamp.MAX_MILLIS, 0), HybridTimestamp.of(HybridTimestamp.MAX.toInstant()));
    }

    @Test
    void updateWithAResult_returnsWhatItHasDecided() {
        replica.counter("stock").increment(2);
        assertEquals(1L, replica.<Long>updateAndGet(tx -> {
            tx.counter("stock").decrement();
            return tx.counter("stock").value();
        }));
        assertThrows(
                ArithmeticException.class,
                () -> replica.updateAndGet(tx -> {
                    tx.counter("stock").decrement();
                    throw new ArithmeticException();
                }));
        assertEquals(1, replica.counter("stock").value());
    }

    @Test
    void nameWithControlCharacters_isRefused() {
        for (String name : List.of("eu\nus dead", "\u001b[2J", "a\tb")) {
            String message = assertThrows(IllegalArgumentException.class, () -> Replica.builder(name))
                    .getMessage();
            assertTrue(message.chars().noneMatch(Character::isISOControl), message);
        }
    }

    @Test
    void viewsOfAllKinds_areLive() {
        Replica replica = Replica.builder("aliases").open();
        var set = replica.set("set").elements();
        var list = replica.list("list").elements();
        var log = replica.causalLog("log").items();
        var map = replica.map("map").entries();
        var expiring = replica.expiringMap("expiring").entries();
        var counters = replica.counterMap("counters").view();

        replica.set("set").add("a");
        replica.list("list").add("b");
        replica.causalLog("log").append("c");
        replica.map("map").put("d", 1);
        replica.expiringMap("expiring").put("e", 2, Duration.ofDays(1));
        replica.counterMap("counters").increment("f", 3);

        assertEquals(Set.of("a"), set);
        assertEquals(List.of("b"), list);
        assertEquals(List.of("c"), log);
        assertEquals(Map.of("d", 1), map);
        assertEquals(Map.of("e", 2), expiring);
        assertEquals(Map.of("f", BigInteger.valueOf(3)), counters);
    }
}
