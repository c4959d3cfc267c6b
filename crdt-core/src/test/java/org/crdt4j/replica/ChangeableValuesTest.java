// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A replica shows what its peers and its next start show, whatever the application does to the values that it has written or read. */
class ChangeableValuesTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** An entity without {@code equals}. */
    static final class Customer {
        String city = "Cork";
        List<String> tags = new ArrayList<>();
    }

    record Basket(List<String> lines) {}

    @SuppressWarnings("ArrayRecordComponent") // the test is about records with arrays
    record Photo(String title, byte[] pixels) {}

    record Ranking(SortedSet<String> names) {}

    record Descending(SortedSet<String> names) {
        Descending {
            SortedSet<String> sorted = new TreeSet<>(Comparator.reverseOrder());
            sorted.addAll(names);
            names = sorted;
        }
    }

    record Visits(LinkedHashSet<String> pages) {}

    record Columns(List<LinkedHashMap<String, Integer>> widths) {}

    private static final Codec CODEC = Codec.builder()
            .register(Customer.class, 100)
            .register(Basket.class, 101)
            .register(Photo.class, 102)
            .register(Ranking.class, 103)
            .register(Descending.class, 104)
            .register(Visits.class, 105)
            .register(Columns.class, 106)
            .register(ByteBuffer.class, 107, ByteBuffer::array, ByteBuffer::wrap)
            .build();

    /** A value, a way to change it in place, and its content as text. */
    record Sample<V>(Supplier<V> create, Consumer<V> change, Function<V, String> content) {}

    private static final List<Sample<?>> KEYS = List.of(
            new Sample<List<String>>(() -> new ArrayList<>(List.of("tea")), it -> it.add("gin"), Object::toString),
            new Sample<>(() -> new Basket(new ArrayList<>()), it -> it.lines.add("gin"), Object::toString),
            new Sample<>(() -> new Ranking(new TreeSet<>(Set.of("bo"))), it -> it.names.add("al"), Object::toString));

    private static final List<Sample<?>> OTHER_VALUES = List.of(
            new Sample<>(() -> new int[] {1}, it -> it[0]++, it -> "" + it[0]),
            new Sample<>(
                    () -> List.of(new Photo("a", new byte[1])),
                    it -> it.get(0).pixels[0]++,
                    it -> "" + it.get(0).pixels[0]),
            new Sample<>(() -> ByteBuffer.wrap(new byte[1]), it -> it.put(0, (byte) 7), it -> "" + it.get(0)),
            new Sample<>(Customer::new, it -> it.tags.add(it.city += "!"), it -> it.city + it.tags));

    /** A way to write one value, and one to read it. */
    record Way(
            String name,
            boolean isKey,
            BiConsumer<ReplicaObjects, Object> write,
            Function<ReplicaObjects, Object> read) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Way ofValue(
            String name, BiConsumer<ReplicaObjects, Object> write, Function<ReplicaObjects, Object> read) {
        return new Way(name, false, write, read);
    }

    private static Way ofKey(
            String name, BiConsumer<ReplicaObjects, Object> write, Function<ReplicaObjects, Iterable<?>> read) {
        return new Way(name, true, write, read.andThen(ChangeableValuesTest::first));
    }

    private static Object first(Iterable<?> elements) {
        return elements.iterator().next();
    }

    static List<Way> waysOfValues() {
        var registers = LastWriterWinsRegister.type();
        var tree = MovableTree.<String, Object>type();
        var opMap = OpLastWriterWinsMap.<String, Object>type();
        return List.of(
                ofValue(
                        "map",
                        (r, v) -> r.map("o").put("k", v),
                        r -> r.map("o").get("k").orElseThrow()),
                ofValue(
                        "snapshot",
                        (r, v) -> r.map("o").putAll(Map.of("k", v)),
                        r -> first(r.map("o").snapshot().values())),
                ofValue(
                        "expiring map",
                        (r, v) -> r.expiringMap("o").put("k", v, Duration.ofDays(1)),
                        r -> r.expiringMap("o").view().get("k")),
                ofValue(
                        "register",
                        (r, v) -> r.register("o").assign(v, NOW),
                        r -> r.register("o").value().orElseThrow()),
                ofValue(
                        "multi-value",
                        (r, v) -> r.multiValueRegister("o").assign(v),
                        r -> first(r.multiValueRegister("o").values())),
                ofValue("list", (r, v) -> r.list("o").add(v), r -> r.list("o").get(0)),
                ofValue("edited list", (r, v) -> r.list("o").edit(List.of(), List.of(v)), r -> first(r.list("o"))),
                ofValue(
                        "movable list",
                        (r, v) -> r.movableList("o").edit(List.of(), List.of(v)),
                        r -> r.movableList("o").snapshot().get(0)),
                ofValue(
                        "log",
                        (r, v) -> r.causalLog("o").append(v),
                        r -> r.causalLog("o").entries().get(0).item()),
                ofValue(
                        "mark",
                        (r, v) -> r.richText("o").update(text -> {
                            text.insert(0, "ab");
                            text.mark(0, 2, "m", v);
                        }),
                        r -> r.richText("o").passages().get(0).marks().get("m")),
                ofValue(
                        "nested register",
                        (r, v) -> r.mapOf("o", registers).update("k", it -> it.assign(v)),
                        r -> r.mapOf("o", registers)
                                .read("k", it -> it.value().orElseThrow())
                                .orElseThrow()),
                ofValue(
                        "nested list",
                        (r, v) -> r.mapOf("o", Sequence.type()).update("k", it -> it.addAll(0, List.of(v))),
                        r -> first((List<?>)
                                r.mapOf("o", Sequence.type()).snapshot().get("k"))),
                ofValue(
                        "path",
                        (r, v) -> r.document("o").update(it -> it.at("f").assign(v)),
                        r -> r.document("o").read(it -> it.at("f").value().orElseThrow())),
                ofValue(
                        "nested document",
                        (r, v) -> r.mapOf("o", Document.type())
                                .update("k", it -> it.at("f").updateList(list -> list.add(v))),
                        r -> r.mapOf("o", Document.type())
                                .read("k", it -> it.at("f").list().get(0))
                                .orElseThrow()),
                ofValue(
                        "tree",
                        (r, v) -> r.operations("o", tree).update(it -> it.addTop("n", v)),
                        r -> r.operations("o", tree).read(it -> it.name("n")).orElseThrow()),
                ofValue(
                        "operation",
                        (r, v) -> r.operations("o", opMap).update(it -> it.put("k", v)),
                        r -> ((Map<?, ?>) r.operations("o", opMap).value()).get("k")),
                ofValue(
                        "feed",
                        (r, v) -> feed(r).post("p", v, NOW),
                        r -> feed(r).get("p").orElseThrow().value()));
    }

    private static Feed<Object> feed(ReplicaObjects objects) {
        return Feed.of(objects, "o", Lateness.of(Duration.ofDays(1)), Duration.ofDays(9));
    }

    static List<Way> waysOfKeys() {
        var opSet = OpAddWinsSet.type();
        return List.of(
                ofKey("set", (r, v) -> r.set("o").add(v), r -> r.set("o")),
                ofKey("grow-only set", (r, v) -> r.growOnlySet("o").addAll(List.of(v)), r -> r.growOnlySet("o")),
                ofKey(
                        "set as an object",
                        (r, v) -> r.object("o", GrowOnlySet.type()).update(it -> it.add(v)),
                        r -> r.growOnlySet("o")),
                ofKey(
                        "key",
                        (r, v) -> r.map("o").put(v, 1),
                        r -> r.map("o").view().keySet()),
                ofKey(
                        "counted key",
                        (r, v) -> r.counterMap("o").increment(v),
                        r -> r.counterMap("o").snapshot().keySet()),
                ofKey(
                        "multimap",
                        (r, v) -> r.multiMap("o").put("k", v),
                        r -> r.multiMap("o").get("k")),
                ofKey(
                        "key of a child",
                        (r, v) -> r.mapOf("o", AddWinsSet.type()).update(v, it -> it.add(1)),
                        r -> r.mapOf("o", AddWinsSet.type()).keys()),
                ofKey(
                        "nested set",
                        (r, v) -> r.mapOf("o", AddWinsSet.type()).update("k", it -> it.addAll(List.of(v))),
                        r -> r.mapOf("o", AddWinsSet.type())
                                .read("k", AddWinsSet::value)
                                .orElseThrow()),
                ofKey(
                        "set of a document",
                        (r, v) -> r.document("o").update(it -> it.at("f").add(v)),
                        r -> r.document("o").read(it -> it.at("f").elements())),
                ofKey(
                        "element of an operation",
                        (r, v) -> r.operations("o", opSet).update(it -> it.add(v)),
                        r -> (Set<?>) r.operations("o", opSet).value()));
    }

    private final InMemoryStorage disk = new InMemoryStorage();
    private final Replica here = open("here", disk);

    private static Replica open(String name, Storage storage) {
        return Replica.builder(name)
                .codec(CODEC)
                .storage(storage)
                .time(() -> NOW)
                .ticker(() -> 0)
                .listenerExecutor(Runnable::run)
                .open();
    }

    private static Replica peerOf(Replica writer) {
        Replica peer = open("peer", new InMemoryStorage());
        writer.deltasSince(peer.version()).forEach(peer::receive);
        return peer;
    }

    @ParameterizedTest
    @MethodSource({"waysOfValues", "waysOfKeys"})
    void changeOfAWrittenOrReadValue_hasNoEffect(Way way) {
        for (Sample<?> sample : way.isKey
                ? KEYS
                : Stream.concat(KEYS.stream(), OTHER_VALUES.stream()).toList()) {
            check(way, sample, false);
            check(way, sample, true);
        }
    }

    @SuppressWarnings("unchecked")
    private static <V> void check(Way way, Sample<V> sample, boolean isInTransaction) {
        InMemoryStorage storage = new InMemoryStorage();
        Replica writer = open("writer", storage);
        V value = sample.create.get();
        String written = sample.content.apply(value);
        if (isInTransaction) {
            writer.update(transaction -> {
                way.write.accept(transaction, value);
                sample.change.accept(value);
            });
        } else {
            way.write.accept(writer, value);
            sample.change.accept(value);
        }
        Replica peer = peerOf(writer);
        for (Replica each : List.of(writer, peer)) {
            try {
                sample.change.accept((V) way.read.apply(each));
            } catch (UnsupportedOperationException unmodifiable) {
                assertTrue(KEYS.indexOf(sample) == 0 || KEYS.indexOf(sample) == 1, written);
            }
            assertEquals(written, sample.content.apply((V) way.read.apply(each)));
        }
        writer.close();
        assertEquals(written, sample.content.apply((V) way.read.apply(open("writer", storage))));
    }

    @ParameterizedTest
    @MethodSource("waysOfKeys")
    void keyThatEqualsNoCopy_isRefused(Way way) {
        var refusal =
                assertThrows(IllegalArgumentException.class, () -> way.write.accept(here, new Photo("a", new byte[1])));
        assertTrue(refusal.getMessage().contains("define equals and hashCode"), refusal.getMessage());
        assertTrue(here.version().isEmpty());
    }

    @ParameterizedTest
    @MethodSource({"waysOfValues", "waysOfKeys"})
    void orderThatPeersWouldLose_isRefused(Way way) {
        SortedSet<String> reversed = new TreeSet<>(Comparator.reverseOrder());
        Map<Object, String> messages = Map.of(
                new Ranking(reversed),
                "(in Ranking.names)",
                List.of(new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER)),
                "a comparator cannot be stored",
                new Visits(new LinkedHashSet<>()),
                "Visits.pages is declared with a LinkedHashSet",
                new Columns(List.of(new LinkedHashMap<>())),
                "declare a Map");
        messages.forEach((value, words) -> {
            var refusal = assertThrows(IllegalArgumentException.class, () -> way.write.accept(here, value));
            assertTrue(refusal.getMessage().contains(words), refusal.getMessage());
        });
    }

    @Test
    void orderThatComesBack_isStored() {
        ReplicatedMap<String, Object> map = here.map("o");
        map.put("natural", new Ranking(new TreeSet<>(Set.of("bo", "alma"))));
        map.put("restored", new Descending(new TreeSet<>(Set.of("bo", "alma"))));
        map.put("general", new LinkedHashMap<>(Map.of("a", new TreeSet<>(Set.of(1, 2)))));

        for (Replica each : List.of(here, peerOf(here))) {
            assertEquals("alma", ((Ranking) each.map("o").get("natural").orElseThrow()).names.first());
            assertEquals("bo", ((Descending) each.map("o").get("restored").orElseThrow()).names.first());
            assertEquals(Map.of("a", Set.of(1, 2)), each.map("o").get("general").orElseThrow());
        }
    }

    record Ranked(
            @MergeAs(Kind.REGISTER) Ranking whole,
            @MergeAs(Kind.REGISTER) SortedSet<String> names) {}

    record Linked(@MergeAs(Kind.REGISTER) LinkedHashMap<String, String> columns) {}

    record Restoring(
            @MergeAs(Kind.REGISTER) Descending whole,
            @MergeAs(Kind.REGISTER) SortedSet<String> names) {
        Restoring {
            names = new Descending(names).names;
        }
    }

    @Test
    void orderInADocument_isRefusedUnlessItComesBack() {
        SortedSet<String> natural = new TreeSet<>(Set.of("al", "bo"));
        SortedSet<String> reversed = new Descending(natural).names;
        Map<String, Record> records = Map.of(
                "(in Ranking.names)", new Ranked(new Ranking(reversed), natural),
                "(in Ranked.names)", new Ranked(new Ranking(natural), reversed),
                "Linked.columns is declared", new Linked(new LinkedHashMap<>(Map.of("a", "b"))));
        records.forEach((words, record) -> {
            var refusal = assertThrows(
                    IllegalArgumentException.class,
                    () -> here.document("refused").write(record));
            assertTrue(refusal.getMessage().contains(words), refusal.getMessage());
        });
        assertEquals(Set.of(), here.names());

        here.document("natural").write(new Ranked(new Ranking(natural), natural));
        here.document("restored").write(new Restoring(new Descending(natural), natural));
        Replica peer = peerOf(here);
        assertEquals("al", peer.document("natural").read(Ranked.class).names.first());
        assertEquals("bo", peer.document("restored").read(Restoring.class).names.first());
    }

    @Test
    void listInJson_isCopied() {
        List<Object> lines = new ArrayList<>(List.of("tea"));
        List<String> inner = new ArrayList<>(List.of("milk"));
        lines.add(inner);
        here.document("o").write(Map.of("lines", lines));
        inner.add("gin");
        assertEquals(peerOf(here).plainValue("o"), here.plainValue("o"));
    }

    @Test
    void whatIsRefusedNow_isStillReadAndRemoved() {
        Visits visits = new Visits(new LinkedHashSet<>(Set.of("home")));
        here.object("o", LastWriterWinsMap.<Photo, Visits>type())
                .apply(unchecked -> unchecked.put(new Photo("a", new byte[1]), visits));
        here.close();

        ReplicatedMap<Photo, Visits> map = open("here", disk).map("o");
        Photo key = map.snapshot().keySet().iterator().next();
        assertEquals(Set.of("home"), map.get(key).orElseThrow().pages);
        map.remove(key);
        assertTrue(map.isEmpty());
    }

    @Test
    void beanThatIsReadChangedAndPut_arrives() {
        here.map("o").put("ann", new Customer());
        Replica peer = peerOf(here);
        ReplicatedMap<String, Customer> customers = peer.map("o");
        List<String> heard = new ArrayList<>();
        customers.onChange(event -> {
            var change = event.change().updated().get("ann");
            heard.add(
                    change.before().orElseThrow().city + " to " + change.after().orElseThrow().city);
        });

        Customer ann = customers.get("ann").orElseThrow();
        ann.city = "Vigo";
        ann.tags.add("new");
        customers.put("ann", ann);
        Map<String, Customer> all = customers.snapshot();
        all.values().forEach(each -> each.city = "Bonn");
        customers.putAll(all);

        Customer arrived = peerOf(peer).<String, Customer>map("o").get("ann").orElseThrow();
        assertEquals("Bonn[new]", arrived.city + arrived.tags);
        assertEquals(List.of("Cork to Vigo", "Vigo to Bonn"), heard);
    }

    @Test
    void listeners_getCopiesOfTheirOwn() {
        ReplicatedMap<String, int[]> map = here.map("o");
        map.put("first", new int[] {1});
        List<Integer> heard = new ArrayList<>();
        for (int count = 0; count < 2; count++) {
            map.onChange(
                    value -> heard.add(value.get("first")[0]++),
                    event -> heard.add(
                            event.change().added().get("later").after().orElseThrow()[0]++));
            here.onChange(
                    "o", values -> heard.add(((int[]) ((Map<?, ?>) values.get("o")).get("first"))[0]++), event -> {});
        }
        map.put("later", new int[] {5});

        assertEquals(List.of(1, 1, 1, 1, 5, 5), heard);
        assertEquals(
                List.of(1, 5),
                List.of(map.get("first").orElseThrow()[0], map.get("later").orElseThrow()[0]));
    }

    @Test
    void immutableValues_areNotCopied() {
        ReplicatedMap<String, Object> map = here.map("o");
        for (Object value : List.of(
                new Basket(List.of("tea")), Map.of("a", Set.of(NOW)), List.copyOf(Collections.nCopies(500, "a")))) {
            map.put("k", value);
            assertSame(value, map.get("k").orElseThrow());
            assertSame(value, map.snapshot().get("k"));
        }
        map.put("k", new Basket(new ArrayList<>(List.of("tea"))));
        assertSame(map.get("k").orElseThrow(), map.get("k").orElseThrow());
    }

    @Test
    void refusalOfOneElement_addsNone() {
        List<Object> elements = List.of("tea", new Visits(new LinkedHashSet<>()));
        assertThrows(IllegalArgumentException.class, () -> here.set("set").addAll(elements));
        assertThrows(IllegalArgumentException.class, () -> here.list("list").addAll(elements));
        assertThrows(
                IllegalArgumentException.class,
                () -> here.movableList("movable").edit(List.of(), elements));
        assertEquals(Set.of(), here.names());
    }
}
