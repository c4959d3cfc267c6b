// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.Policy;
import org.crdt4j.error.LimitExceededException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A write of a record stores what the record holds at that moment, whatever the application has changed in place. */
@SuppressWarnings({"ArrayRecordComponent", "JavaUtilDate", "JdkObsolete", "NonApiType"})
final class MutableComponentsTest {

    static final class Bean {
        int count;
        transient Object cache = new Object();
    }

    static final class Tally {
        final int[] count;

        Tally(int[] count) {
            this.count = count;
        }
    }

    static final class Entity {
        int id;
        int count;

        @Override
        public boolean equals(Object other) {
            return other instanceof Entity entity && entity.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    enum Size {
        SMALL,
        LARGE
    }

    record Entities(Set<Entity> all) {}

    record Places<C>(
            @MergeAs(Kind.REGISTER) C plain,
            @MergeAs(Kind.REGISTER) Optional<C> optional,
            @MergeAs(Kind.REGISTER) List<C> list,
            @MergeAs(Kind.REGISTER) Map<String, C> map,
            @MergeByKey(valuesAs = Kind.REGISTER) Map<String, C> keyed) {
        static <C> Places<C> of(C value) {
            return new Places<>(value, Optional.of(value), List.of(value), Map.of("a", value), Map.of("a", value));
        }

        List<C> all() {
            return List.of(plain, optional.orElseThrow(), list.get(0), map.get("a"), keyed.get("a"));
        }
    }

    record Declared(
            Places<EnumSet<Size>> constants,
            Places<EnumSet<Size>> none,
            Places<EnumMap<Size, Integer>> byConstant,
            Places<SortedSet<String>> sorted,
            Places<Deque<String>> queue,
            Places<CopyOnWriteArrayList<String>> list,
            Places<HashMap<String, Integer>> map,
            Places<ConcurrentNavigableMap<String, Integer>> range) {}

    record Any(Object value) {}

    record Bytes(byte[] bytes) {}

    record Specific(@MergeAs(Kind.REGISTER) ArrayList<String> tags) {}

    record Nested(Optional<Any> inner) {}

    record Listed(@MergeAs(Kind.LIST) List<Bean> beans) {}

    record Keyed(@MergeByKey Map<String, Bean> beans) {}

    record Task(String id, Bean bean) {}

    record Plan(@MergeById("id") List<Task> tasks) {}

    record Masks(Set<BitSet> masks) {}

    record Deep(@MergeAs(Kind.REGISTER) Map<String, List<Bean>> beans) {}

    record Session(@MergeAs(Kind.REGISTER) Map<String, String> attributes) {}

    sealed interface Content {}

    record Image(int[] pixels) implements Content {}

    record Post(Content content) {}

    record Copying(
            @MergeAs(Kind.REGISTER) List<String> tags,
            @MergeByKey Map<String, Integer> counts) {
        Copying {
            tags = new ArrayList<>(tags);
            counts = new HashMap<>(counts);
        }
    }

    private static final Codec CODEC = Codec.builder()
            .register(Bean.class, 100)
            .register(Bytes.class, 101)
            .register(Entity.class, 105)
            .register(Size.class, 106)
            .register(Date.class, 102, Date::getTime, (Long time) -> new Date(time))
            .register(Tally.class, 103, tally -> tally.count, Tally::new)
            .register(StringBuilder.class, 104, StringBuilder::toString, (String text) -> new StringBuilder(text))
            .build();

    /** A record with a number that starts at zero, and is raised in place. */
    record Case<R extends Record>(String name, Supplier<R> first, Consumer<R> raise, Function<R, Number> number) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static <R extends Record> Case<R> withBean(String name, Function<Bean, R> record, Function<R, Bean> bean) {
        return new Case<>(
                name, () -> record.apply(new Bean()), it -> bean.apply(it).count++, it -> bean.apply(it).count);
    }

    @SuppressWarnings("unchecked")
    private static <V> Case<Any> withValue(
            String name, Supplier<V> first, Consumer<V> raise, Function<V, Number> number) {
        return new Case<>(
                name, () -> new Any(first.get()), it -> raise.accept((V) it.value), it -> number.apply((V) it.value));
    }

    static Stream<Case<?>> cases() {
        return Stream.of(
                withBean("bean", Any::new, it -> (Bean) it.value),
                withBean("nested record", bean -> new Nested(Optional.of(new Any(bean))), it ->
                        (Bean) it.inner.orElseThrow().value),
                withBean("list", bean -> new Listed(List.of(bean)), it -> it.beans.get(0)),
                withBean("map by key", bean -> new Keyed(Map.of("a", bean)), it -> it.beans.get("a")),
                withBean("item", bean -> new Plan(List.of(new Task("a", bean))), it -> it.tasks.get(0).bean),
                withBean(
                        "list in a map",
                        bean -> new Deep(Map.of("a", List.of(bean))),
                        it -> it.beans.get("a").get(0)),
                withValue("matrix", () -> new int[1][1], it -> it[0][0]++, it -> it[0][0]),
                withValue("record as a value", () -> new Bytes(new byte[1]), it -> it.bytes[0]++, it -> it.bytes[0]),
                withValue("date", () -> new Date(0), it -> it.setTime(it.getTime() + 1), Date::getTime),
                withValue("custom codec", () -> new Tally(new int[1]), it -> it.count[0]++, it -> it.count[0]),
                withValue("builder", () -> new StringBuilder(), it -> it.append('x'), it -> it.length()),
                new Case<>(
                        "specific list",
                        () -> new Specific(new ArrayList<>()),
                        it -> it.tags.add("x"),
                        it -> it.tags.size()),
                new Case<>(
                        "element",
                        () -> new Masks(Set.of(new BitSet())),
                        it -> it.masks.forEach(mask -> mask.set(mask.length())),
                        it -> it.masks.stream().mapToInt(BitSet::length).sum()),
                new Case<>(
                        "element with an id",
                        () -> new Entities(Set.of(new Entity())),
                        it -> it.all.forEach(entity -> entity.count++),
                        it -> it.all.iterator().next().count),
                new Case<>(
                        "sealed case",
                        () -> new Post(new Image(new int[1])),
                        it -> ((Image) it.content).pixels[0]++,
                        it -> ((Image) it.content).pixels[0]),
                new Case<>(
                        "constructor's list",
                        () -> new Copying(List.of(), Map.of()),
                        it -> it.tags.add("x"),
                        it -> it.tags.size()),
                new Case<>(
                        "constructor's map",
                        () -> new Copying(List.of(), Map.of()),
                        it -> it.counts.merge("a", 1, Integer::sum),
                        it -> it.counts.getOrDefault("a", 0)));
    }

    private final InMemoryStorage storage = new InMemoryStorage();
    private final Replica here = open();
    private final Replica peer = Replica.builder("peer").codec(CODEC).open();
    private final ReplicatedDocument document = here.document("it");

    MutableComponentsTest() {
        here.onPush(peer::receive);
    }

    private Replica open() {
        return Replica.builder("here").codec(CODEC).storage(storage).open();
    }

    @SuppressWarnings("unchecked")
    private static <R extends Record> Class<R> typeOf(Case<R> of) {
        return (Class<R>) of.first.get().getClass();
    }

    private static <R extends Record> R raised(Case<R> of, R record) {
        of.raise.accept(record);
        return record;
    }

    private static <R extends Record> void assertNumber(int expected, Case<R> of, Replica... replicas) {
        for (Replica replica : replicas) {
            assertEquals(
                    expected,
                    of.number.apply(replica.document("it").read(typeOf(of))).intValue(),
                    replica.name());
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    <R extends Record> void changeInPlace_isStoredAndSentByTheNextWrite(Case<R> of) {
        R own = of.first.get();
        document.write(own);
        raised(of, own);
        assertNumber(0, of, here, peer);
        document.write(own);
        assertNumber(1, of, here, peer);
        document.write(raised(of, document.read(typeOf(of))));
        assertNumber(2, of, here, peer);
        document.updateOrCreate(typeOf(of), it -> raised(of, it));
        assertNumber(3, of, here, peer);
        here.update(all -> all.document("it").updateOrCreate(typeOf(of), it -> raised(of, it)));
        document.write(document.read(typeOf(of)), raised(of, document.read(typeOf(of))));
        peer.document("it").updateOrCreate(typeOf(of), it -> raised(of, it));
        Talk.among(here, peer);
        here.close();
        assertNumber(6, of, open(), peer);
    }

    @ParameterizedTest
    @MethodSource("cases")
    <R extends Record> void unchangedCopyAndFailedTransaction_writeNothing(Case<R> of) {
        document.write(of.first.get());
        var version = here.version();
        document.updateOrCreate(typeOf(of), it -> it);
        document.write(document.read(typeOf(of)));
        assertThrows(
                ArithmeticException.class,
                () -> here.update(all -> {
                    all.document("it").updateOrCreate(typeOf(of), it -> raised(of, it));
                    throw new ArithmeticException();
                }));
        assertEquals(version, here.version());
        assertNumber(0, of, here);
    }

    @ParameterizedTest
    @MethodSource("cases")
    <R extends Record> void plainDocument_hasTheChangeInItsDelta(Case<R> of) {
        Document plain = of.name.equals("custom codec") ? CODEC.create(Document.type()) : new Document();
        R own = of.first.get();
        plain.write(own);
        Document other = CODEC.load(Document.type(), CODEC.save(plain));
        other.join(plain.write(raised(of, own)));
        assertEquals(1, of.number.apply(other.read(typeOf(of))).intValue());
        other.join(plain.updateOrCreate(typeOf(of), it -> raised(of, it)));
        assertEquals(2, of.number.apply(other.read(typeOf(of))).intValue());
    }

    @ParameterizedTest
    @MethodSource("cases")
    <R extends Record> void unchangedRecord_equalsEveryReadOfIt(Case<R> of) {
        R own = of.first.get();
        document.write(own);
        assertEquals(own, document.read(typeOf(of)));
        R read = peer.document("it").read(typeOf(of));
        peer.document("it").updateOrCreate(typeOf(of), it -> {
            assertEquals(read, it);
            return it;
        });
        assertEquals(read, peer.document("it").read(typeOf(of)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    <R extends Record> void changeThatIsNotWritten_isGoneAfterAnUpdate(Case<R> of) {
        document.write(of.first.get());
        raised(of, document.read(typeOf(of)));
        document.updateOrCreate(typeOf(of), it -> it);
        assertNumber(0, of, here, peer);

        Consumer<ReplicatedDocument> failing = target -> target.updateOrCreate(typeOf(of), it -> {
            raised(of, it);
            throw new ArithmeticException();
        });
        assertThrows(ArithmeticException.class, () -> failing.accept(document));
        assertNumber(0, of, here, peer);
        assertThrows(ArithmeticException.class, () -> here.update(all -> failing.accept(all.document("it"))));
        assertNumber(0, of, here, peer);
        assertThrows(
                ArithmeticException.class,
                () -> here.update(all -> {
                    all.document("it").updateOrCreate(typeOf(of), it -> raised(of, it));
                    throw new ArithmeticException();
                }));
        assertNumber(0, of, here, peer);
    }

    @ParameterizedTest
    @MethodSource("cases")
    <R extends Record> void recordInTwoDocuments_isStoredByEachWrite(Case<R> of) {
        R own = of.first.get();
        for (int number = 0; number < 4; number++) {
            here.document("other").write(own);
            document.write(own);
            assertNumber(number, of, here, peer);
            raised(of, own);
        }
    }

    @Test
    void itemThatWasWrittenOrRead_isFoundByALaterUpdate() {
        Task own = new Task("a", new Bean());
        document.write(new Plan(List.of(own, new Task("b", new Bean()), new Task("c", new Bean()))));
        Plan read = document.read(Plan.class);
        assertSame(read, document.read(Plan.class));
        own.bean.cache = "filled";

        for (Task task : List.of(own, read.tasks.get(1))) {
            document.updateOrCreate(
                    Plan.class,
                    it -> new Plan(
                            it.tasks.stream().filter(each -> !each.equals(task)).toList()));
        }

        assertEquals(1, peer.document("it").read(Plan.class).tasks.size());
        assertSame(read.tasks.get(2), document.read(Plan.class).tasks.get(0));
    }

    @Test
    void changeInACopy_isWrittenOnce() {
        document.write(new Listed(List.of(new Bean())));
        Listed copy = document.read(Listed.class);
        copy.beans.get(0).count++;
        document.write(copy, copy);
        var version = here.version();
        document.write(copy, copy);

        assertEquals(version, here.version());
        assertEquals(1, peer.document("it").read(Listed.class).beans.get(0).count);
    }

    @Test
    void set_takesTheContentOfAnEqualElementThatIsWritten() {
        document.write(new Entities(Set.of(new Entity())));
        Entity equal = new Entity();
        equal.count = 5;
        document.write(new Entities(Set.of(equal)));

        assertEquals(5, document.read(Entities.class).all.iterator().next().count);
        assertEquals(5, peer.document("it").read(Entities.class).all.iterator().next().count);
    }

    @Test
    void collection_hasItsDeclaredClassInEveryPlace() throws ReflectiveOperationException {
        Declared own = new Declared(
                Places.of(EnumSet.of(Size.LARGE)),
                Places.of(EnumSet.noneOf(Size.class)),
                Places.of(new EnumMap<>(Map.of(Size.SMALL, 1))),
                Places.of(Collections.unmodifiableSortedSet(new TreeSet<>(Set.of("a")))),
                Places.of(new LinkedList<>(List.of("a"))),
                Places.of(new CopyOnWriteArrayList<>(List.of("a"))),
                Places.of(new HashMap<>(Map.of("a", 1))),
                Places.of(new ConcurrentSkipListMap<>(Map.of("a", 1, "c", 2)).headMap("b")));
        document.write(own);

        for (Replica replica : List.of(here, peer)) {
            Declared read = replica.document("it").read(Declared.class);
            assertEquals(own, read);
            for (RecordComponent component : Declared.class.getRecordComponents()) {
                var declared = (ParameterizedType)
                        ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
                for (Object value : ((Places<?>) component.getAccessor().invoke(read)).all()) {
                    assertInstanceOf((Class<?>) declared.getRawType(), value);
                }
            }
        }
    }

    @Test
    void mapBehindAView_isCopiedOnce_andReadAsUnmodifiable() {
        Map<String, String> own = new HashMap<>(Map.of("role", "admin"));
        Session session = new Session(Collections.unmodifiableMap(own));
        document.write(session);
        own.put("role", "guest");
        document.write(session);

        assertEquals(session, peer.document("it").read(Session.class));
        assertSame(document.read(Session.class), document.read(Session.class));
        assertThrows(
                UnsupportedOperationException.class,
                () -> document.read(Session.class).attributes.put("a", "b"));
    }

    @Test
    void immutableMap_isNotCopied_andASortedOneKeepsItsComparator() {
        Map<String, String> fixed = Map.of("Accept", "text");
        document.write(new Session(fixed));
        assertSame(fixed, document.read(Session.class).attributes);

        Map<String, String> sorted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        sorted.put("Host", "shop");
        document.write(new Session(sorted));
        assertEquals("shop", document.read(Session.class).attributes.get("HOST"));
    }

    @Test
    void defaultAndValueAssignedByPath_areNotShared() {
        Bean bean = new Bean();
        document.updateOrCreate(Policy.of(Task.class).orElse("bean", bean), it -> {
            it.bean.count = 7;
            return it;
        });
        assertEquals(0, bean.count);
        assertEquals(7, peer.document("it").read(Task.class).bean.count);

        document.update(it -> it.at("bean").assign(bean));
        bean.count = 8;
        document.write(new Task("a", bean));
        assertEquals(8, peer.document("it").read(Task.class).bean.count);
    }

    @Test
    void copyOfARecord_keepsTheComponentsOfALaterVersion() {
        record Later(byte[] bytes, String label) {}
        Replica later = Replica.builder("later")
                .codec(Codec.builder()
                        .register(Later.class, 101, ClassHistory.start("bytes").added("label", ""))
                        .build())
                .open();
        later.document("it").write(new Any(new Later(new byte[1], "logo")));
        Talk.among(here, later);

        here.document("other").write(document.read(Any.class));
        Talk.among(here, later);

        assertEquals("logo", ((Later) later.document("other").read(Any.class).value).label);
    }

    @Test
    void valueThatContainsItself_isRefusedByTheCodec() {
        Object[] cycle = new Object[2];
        cycle[0] = cycle;
        cycle[1] = cycle;
        assertThrows(LimitExceededException.class, () -> document.write(new Any(cycle)));
    }
}
