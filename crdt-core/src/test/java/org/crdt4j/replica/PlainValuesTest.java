// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.error.IncompatibleTypeException;
import org.junit.jupiter.api.Test;

/** Objects as the values of JSON, and documents written from them. */
final class PlainValuesTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    record Line(String item, int count) {}

    record Order(
            @MergeAs(Kind.COUNTER) long views,
            @MergeAs(Kind.TEXT) String note,
            @MergeAs(Kind.LIST) List<Line> lines,
            Set<String> tags,
            double price,
            Instant placed) {}

    private final Replica ann = replica("ann");
    private final Replica bob = replica("bob");

    private static Replica replica(String name) {
        return Replica.builder(name)
                .codec(Codec.builder().register(Line.class, 100).build())
                .open();
    }

    private void meet() {
        ann.deltasSince(bob.version()).forEach(bob::receive);
        bob.deltasSince(ann.version()).forEach(ann::receive);
    }

    private Object plain(String name) {
        return ann.plainValue(name).orElseThrow();
    }

    private ReplicatedDocument order() {
        ReplicatedDocument order = ann.document("order");
        order.write(new Order(2, "ring", List.of(new Line("tea", 1)), Set.of("gift"), 2.0, NOON));
        return order;
    }

    @Test
    void eachKindOfObjectHasAPlainForm() {
        ann.<Integer>set("set").addAll(List.of(10, 9));
        ann.<Integer, Line>map("map").put(7, new Line("tea", 1));
        ann.<String>counterMap("counts").increment("a", 2);
        ann.<Instant>register("time").assign(NOON);
        ann.richText("rich").insert(0, "hi");
        ann.flag("flag").enable();
        order();

        assertEquals(List.of(9, 10), plain("set"));
        assertEquals(Map.of("7", Map.of("item", "tea", "count", 1)), plain("map"));
        assertEquals(Map.of("a", 2L), plain("counts"));
        assertEquals("2026-01-01T12:00:00Z", plain("time"));
        assertEquals(List.of(Map.of("text", "hi", "marks", Map.of())), plain("rich"));
        assertEquals(true, plain("flag"));
        assertEquals(
                "{lines=[{item=tea, count=1}], note=ring, placed=2026-01-01T12:00:00Z, price=2.0, tags=[gift], views=2}",
                plain("order").toString());
        assertEquals(Optional.empty(), ann.plainValue("absent"));
        ann.set("set").clear();
        assertEquals(Optional.empty(), ann.plainValue("set"));
    }

    @Test
    void aTransactionSeesItsWrites_andAnUnknownClassIsRefused() {
        ann.update(tx -> {
            tx.<Line>register("line").assign(new Line("tea", 1));
            assertEquals(Map.of("item", "tea", "count", 1), plain("line"));
        });
        Replica stranger = Replica.builder("stranger").open();
        ann.deltasSince(stranger.version()).forEach(stranger::receive);
        assertThrows(IncompatibleTypeException.class, () -> stranger.plainValue("line"));
    }

    @Test
    void fieldsOfOneNameAndTwoKindsAreBothShown() {
        ann.document("d").update(it -> it.at("a").increment(1));
        bob.document("d").update(it -> it.at("a").assign("one"));
        meet();
        assertEquals(Map.of("a (COUNTER)", 1L, "a (REGISTER)", "one"), plain("d"));
    }

    @Test
    void whatWasReadWritesNothing_whateverJsonDoesToNumbers() {
        ReplicatedDocument order = order();
        VersionVector before = ann.version();
        Map<String, Object> parsed = new HashMap<>(order.toMap());
        parsed.putAll(Map.of("views", 2, "price", 2));
        order.write(parsed);
        assertEquals(before, ann.version());
    }

    @Test
    void fieldsKeepTheirKinds_soConcurrentWritesMerge() {
        Map<String, Object> read = order().toMap();
        meet();
        Map<String, Object> first = new HashMap<>(read);
        first.putAll(Map.of("views", 3, "note", "ring twice", "tags", List.of("gift", "fast"), "price", 3));
        Map<String, Object> second = new HashMap<>(read);
        second.putAll(Map.of("views", 4, "note", "please ring", "tags", List.of(), "lines", List.of()));

        ann.document("order").write(first);
        meet();
        bob.document("order").write(read, second);
        meet();
        assertEquals(
                new Order(5, "please ring twice", List.of(), Set.of("fast"), 3.0, NOON),
                ann.document("order").read(Order.class));
    }

    @Test
    void newMapsAndListsMergeByPart() {
        Map<String, Object> start = Map.of("address", Map.of(), "todo", List.of(Map.of("what", "call")));
        ann.document("d").write(start);
        meet();
        assertEquals(start, bob.document("d").toMap());
        ann.document("d")
                .write(Map.of("address", Map.of("city", "Cork"), "todo", List.of("a", Map.of("what", "call"))));
        bob.document("d").write(Map.of("address", Map.of("zip", 12), "todo", List.of(Map.of("what", "call"), "b")));
        meet();
        assertEquals(
                "{address={city=Cork, zip=12}, todo=[a, {what=call}, b]}",
                plain("d").toString());
    }

    @Test
    void aValueThatDoesNotFitIsRefused_andNothingIsWritten() {
        ReplicatedDocument order = order();
        Map<String, Object> read = order.toMap();
        List<Map<String, Object>> misfits = List.of(
                Map.of("views", "many"),
                Map.of("views", 2.5),
                Map.of("tags", "gift"),
                Map.of("placed", "yesterday"),
                Map.of("lines", List.of(Map.of("item", "milk"))),
                Map.of("", 1));
        for (Map<String, Object> misfit : misfits) {
            Map<String, Object> changed = new HashMap<>(read);
            changed.put("added", true);
            changed.putAll(misfit);
            assertThrows(IllegalArgumentException.class, () -> order.write(changed), misfit::toString);
            assertEquals(read, order.toMap());
        }
    }

    @Test
    void namesComeInPages_betweenWhichOthersWrite() {
        for (int number = 1000; number < 2200; number++) {
            ann.flag("cart/" + number).enable();
        }
        ann.flag("carts").enable();
        List<String> listed = new ArrayList<>();
        ann.names("cart/").forEach(name -> {
            listed.add(name);
            ann.flag("cart/9").enable();
        });

        assertEquals(1201, listed.size());
        assertTrue(listed.contains("cart/9"));
        assertEquals(List.of("cart/1001", "cart/1002"), ann.names("cart/", "cart/1000", 2));
    }
}
