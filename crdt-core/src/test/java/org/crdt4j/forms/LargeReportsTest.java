// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Serializable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.crdt4j.crdt.Confirmation;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.op.EventWindow;
import org.crdt4j.op.OpCounterMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A large report holds other collections than a small one, and behaves in the same way. */
class LargeReportsTest {

    private static final int FEW = 3;
    private static final int MANY = 1_500;

    public record Cell(int x, int y) implements Serializable {
        private static final LongAdder COMPARISONS = new LongAdder();

        @Override
        public boolean equals(Object other) {
            COMPARISONS.increment();
            return other instanceof Cell cell && cell.x == x && cell.y == y;
        }

        @Override
        public int hashCode() {
            return 31 * x + y;
        }
    }

    private static Set<Cell> cells(int size) {
        return IntStream.range(0, size).mapToObj(n -> new Cell(n / 60, n % 60)).collect(toSet());
    }

    private static <V> Map<Cell, V> mapOf(int size, V value) {
        return cells(size).stream().collect(toMap(cell -> cell, cell -> value));
    }

    @ParameterizedTest
    @ValueSource(ints = {FEW, MANY})
    void report_isAnUnmodifiableCopy(int size) {
        Set<Cell> given = cells(size);
        Map<Cell, Integer> entries = mapOf(size, 1);
        Set<Cell> set = new SetChange<>(given, Set.of()).added();
        Map<Cell, Integer> map = new MapChange<>(entries, Map.of(), Map.of()).added();
        given.clear();
        entries.clear();
        Cell present = new Cell(0, 0);
        List<Executable> changes = List.of(
                () -> set.add(new Cell(-1, 0)),
                () -> set.remove(present),
                () -> set.removeIf(cell -> true),
                () -> set.retainAll(Set.of()),
                set::clear,
                () -> map.put(present, 2),
                () -> map.remove(present),
                () -> map.replaceAll((cell, value) -> 2),
                () -> map.keySet().remove(present),
                () -> map.values().clear(),
                () -> map.entrySet().iterator().next().setValue(2),
                map::clear);
        changes.forEach(change -> assertThrows(UnsupportedOperationException.class, change));
        assertEquals(set, cells(size));
        assertEquals(map, mapOf(size, 1));
        assertEquals(cells(size).hashCode(), set.hashCode());
        assertEquals(mapOf(size, 1).hashCode(), map.hashCode());
    }

    @ParameterizedTest
    @ValueSource(ints = {FEW, MANY})
    void report_refusesNull(int size) {
        Set<Cell> elements = new HashSet<>(cells(size));
        elements.add(null);
        assertThrows(NullPointerException.class, () -> new SetChange<>(Set.of(), elements));
        Map<Cell, Integer> nullKey = new HashMap<>(mapOf(size, 1));
        nullKey.put(null, 1);
        assertThrows(NullPointerException.class, () -> new MapChange<>(nullKey, Map.of(), Map.of()));
        Map<Cell, Integer> nullValue = new HashMap<>(mapOf(size, 1));
        nullValue.put(new Cell(0, 0), null);
        assertThrows(NullPointerException.class, () -> new MapChange<>(Map.of(), nullValue, Map.of()));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"kryo", "versioned"})
    void largeReport_passesKryo(String name) {
        Host host = Host.named(name);
        var assigned = new RegisterChange<>(Optional.empty(), Optional.of("booked"), List.of());
        var nested = new SetChange<>(cells(MANY), cells(FEW));
        for (Object report : List.of(
                nested,
                new MapChange<>(mapOf(MANY, assigned), Map.of(), mapOf(FEW, assigned)),
                new MapChange<>(Map.of("key", nested), Map.of(), Map.of()),
                new Confirmation<>(false, true, cells(FEW), cells(MANY)))) {
            assertEquals(report, host.read().apply(host.write().apply(report)));
            assertEquals(report, host.copy().apply(report));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"java", "kryo", "kryo-registered", "versioned", "versioned-registered"})
    void largeCollections_passSerializers(String name) {
        Host host = Host.named(name, Cell.class);
        for (Object large : List.of(
                new SetChange<>(cells(MANY), Set.of()).added(),
                new MapChange<>(mapOf(MANY, 1), Map.of(), Map.of()).added(),
                new OpCounterMap.Add<>(mapOf(MANY, 1L)))) {
            assertEquals(large, host.read().apply(host.write().apply(large)));
        }
    }

    @Tag("slow")
    @Test
    void largeReport_passesJackson() throws IOException {
        ObjectMapper json = new ObjectMapper().disable(FAIL_ON_UNKNOWN_PROPERTIES); // it takes isEmpty for a property
        SetChange<Cell> set = new SetChange<>(cells(MANY), cells(FEW));
        assertEquals(set, json.readValue(json.writeValueAsBytes(set), new TypeReference<SetChange<Cell>>() {}));
        Map<String, Cell> byName = cells(MANY).stream().collect(toMap(Cell::toString, cell -> cell));
        MapChange<String, Cell> map = new MapChange<>(byName, Map.of(), Map.of());
        assertEquals(map, json.readValue(json.writeValueAsBytes(map), new TypeReference<MapChange<String, Cell>>() {}));
    }

    /* A serializer calls these constructors with collections of its own. The changes of replicas are in BuiltinCostsTest. */
    @Test
    void constructors_compareEachKeyAFewTimes() {
        Set<Cell> participants = cells(MANY);
        Map<Object, Long> ids = new HashMap<>(mapOf(MANY, 0L));
        Cell.COMPARISONS.reset();
        assertEquals(
                MANY,
                new Confirmation<>(false, true, Set.of(), participants)
                        .outstanding()
                        .size());
        assertEquals(MANY, new EventWindow.State(1, ids).ids().size());
        assertTrue(Cell.COMPARISONS.sum() < 10 * MANY, Cell.COMPARISONS + " calls of equals");
    }
}
