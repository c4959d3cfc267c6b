// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What docs/guide/values.md says about concurrent writes of JSON. */
final class JsonMergesTest {

    private static final Map<String, Object> ROOF = Map.of("id", "s1", "title", "Roof", "done", false);
    private static final Map<String, Object> RENAMED = Map.of("id", "s1", "title", "Door", "done", false);
    private static final Map<String, Object> TICKED = Map.of("id", "s1", "title", "Roof", "done", true);

    private final Replica dublin = Replica.builder("dublin").open();
    private final Replica madrid = Replica.builder("madrid").open();

    record Step(String id, String title, boolean done) {}

    record Count(@MergeAs(Kind.COUNTER) long value) {}

    record Counts(@MergeByKey(MapKind.COUNTERS) Map<String, Long> value) {}

    record ById(@MergeById("id") List<Step> value) {}

    record Movable(@MergeAs(Kind.MOVABLE_LIST) List<Map<String, Object>> value) {}

    @AfterEach
    void close() {
        dublin.close();
        madrid.close();
    }

    @Test
    void objects_mergeKeyByKey() {
        start(Map.of("a", 1, "b", 1));
        assertEquals(Map.of("a", 2, "b", 2), merged(Map.of("a", 2, "b", 1), Map.of("a", 1, "b", 2)));
    }

    @Test
    void numbers_areRegisters() {
        start(1);
        assertEquals(2, merged(2, 2));
    }

    @Test
    void stringAndNumber_areOneRegister() {
        start(1);
        assertTrue(Set.of("two", 3).contains(merged("two", 3)));
    }

    @Test
    void counterOfARecord_addsUpFromZero() {
        dublin.document("json").write(new Count(0));
        exchange();
        assertEquals(5L, merged(2, 3));
    }

    @Test
    void newKeyInTheCountsOfARecord_addsUp() {
        dublin.document("json").write(new Counts(Map.of()));
        exchange();
        assertEquals(Map.of("tea", 5L), merged(Map.of("tea", 2), Map.of("tea", 3)));
    }

    @Test
    void arrays_keepAllInsertionsAndRemovals() {
        start(List.of("a", "b"));
        assertEquals(List.of("b", "c", "c"), merged(List.of("b", "c"), List.of("a", "b", "c")));
    }

    @Test
    void elementThatBothChange_isThereTwice() {
        start(List.of(ROOF));
        assertEquals(Set.of(RENAMED, TICKED), Set.copyOf((List<?>) merged(List.of(RENAMED), List.of(TICKED))));
    }

    @Test
    void elementOfAMovableList_staysOneElement() {
        dublin.document("json").write(new Movable(List.of(ROOF)));
        exchange();
        Object merged = merged(List.of(RENAMED), List.of(TICKED));
        assertTrue(Set.of(List.of(RENAMED), List.of(TICKED)).contains(merged), merged::toString);
    }

    @Test
    void elementOfAListById_mergesKeyByKey() {
        dublin.document("json").write(new ById(List.of(new Step("s1", "Roof", false))));
        exchange();
        assertEquals(
                List.of(Map.of("id", "s1", "title", "Door", "done", true)), merged(List.of(RENAMED), List.of(TICKED)));
    }

    @Test
    void twoKindsOfOneKey_bothStay_untilOneIsRemoved() {
        var document = dublin.document("json");
        document.write(Map.of("address", "Cork"));
        madrid.document("json").write(Map.of("address", Map.of("city", "Vigo")));
        exchange();
        assertEquals(
                Map.of("address (REGISTER)", "Cork", "address (DOCUMENT)", Map.of("city", "Vigo")), document.toMap());

        document.update(it -> it.at("address").removeOnly(Kind.REGISTER));
        assertEquals(Map.of("address", Map.of("city", "Vigo")), document.toMap());
    }

    @Test
    void stringInThePlaceOfAnObject_isRefused() {
        start(Map.of("city", "Vigo"));
        assertThrows(IllegalArgumentException.class, () -> start("Cork"));
    }

    private void start(Object value) {
        dublin.document("json").write(Map.of("value", value));
        exchange();
    }

    private Object merged(Object inDublin, Object inMadrid) {
        dublin.document("json").write(Map.of("value", inDublin));
        madrid.document("json").write(Map.of("value", inMadrid));
        exchange();
        Map<String, Object> merged = dublin.document("json").toMap();
        assertEquals(merged, madrid.document("json").toMap());
        return merged.getOrDefault("value", "absent");
    }

    private void exchange() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }
}
