// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.Serializable;
import java.math.BigDecimal;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import org.crdt4j.house.Scale;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** A value of a generated declared type is read with its content and its declared classes, or it is refused when it is written. */
@SuppressWarnings({"JdkObsolete", "serial"})
public final class DeclaredTypesTest {

    private static final String HERE = DeclaredTypesTest.class.getName();

    public enum Colour {
        RED,
        GREEN
    }

    public record Box<T>(T content) {}

    public static class Cell<T> {
        public @Nullable T content;
    }

    public static final class Row<T> extends ArrayList<T> {}

    public static final class Titled<T> extends ArrayList<T> {
        String title = "";
    }

    /** A type in source code with one of its values, a check of the classes in a copy, and whether it has to be accepted. */
    record Sample(String source, Object value, Consumer<Object> check, boolean isSupported) {
        @Override
        public String toString() {
            return source;
        }
    }

    private static Sample leaf(String source, Class<?> type, Object value, boolean isSupported) {
        return new Sample(source, value, copy -> assertEquals(value, assertInstanceOf(type, copy)), isSupported);
    }

    private static <C> UnaryOperator<Sample> around(
            String source, Class<C> type, Function<Object, C> wrap, Function<C, Object> unwrap) {
        return inner -> new Sample(
                source.replace("#", inner.source),
                wrap.apply(inner.value),
                copy -> inner.check.accept(unwrap.apply(assertInstanceOf(type, copy))),
                inner.isSupported);
    }

    private static UnaryOperator<Sample> collection(Class<?> type, Supplier<Collection<Object>> empty) {
        return around(
                type.getCanonicalName() + "<#>",
                Object.class,
                element -> {
                    Collection<Object> collection = empty.get();
                    collection.add(element);
                    return collection;
                },
                copy -> only((Collection<?>) assertInstanceOf(type, copy)));
    }

    private static UnaryOperator<Sample> map(Class<?> type, Supplier<Map<String, Object>> empty) {
        return around(
                type.getCanonicalName() + "<String, #>",
                Object.class,
                value -> {
                    Map<String, Object> map = empty.get();
                    map.put("key", value);
                    return map;
                },
                copy -> only(((Map<?, ?>) assertInstanceOf(type, copy)).values()));
    }

    private static Object only(Collection<?> elements) {
        assertEquals(1, elements.size());
        return elements.iterator().next();
    }

    private static List<Sample> leaves() {
        TreeSet<Locale> byText = new TreeSet<>(Comparator.comparing(Locale::toString));
        byText.add(Locale.UK);
        TreeSet<BigDecimal> byScale = new TreeSet<>(Comparator.comparing(BigDecimal::scale));
        byScale.addAll(List.of(new BigDecimal("1.0"), new BigDecimal("1.00")));
        Titled<String> titled = new Titled<>();
        titled.title = "drafts";
        Properties properties = new Properties();
        properties.setProperty("a", "b");
        return List.of(
                leaf("String", String.class, "text", true),
                leaf("EnumSet<Colour>", EnumSet.class, EnumSet.noneOf(Colour.class), true),
                leaf("EnumSet<?>", EnumSet.class, EnumSet.of(Colour.RED), true),
                leaf("EnumMap<Colour, Long>", EnumMap.class, new EnumMap<>(Map.of(Colour.GREEN, 1L)), true),
                leaf("NavigableSet<String>", NavigableSet.class, new TreeSet<>(Set.of("a", "b")), true),
                leaf("Deque<String>", Deque.class, new LinkedList<>(List.of("b", "a", "b")), true),
                leaf("Properties", Properties.class, properties, true),
                leaf("java.io.Serializable", Serializable.class, new AbstractMap.SimpleEntry<>("a", "b"), true),
                leaf("Set<String>", Set.class, new TreeSet<>(Set.of("a", "b")), true),
                leaf("SortedSet<Locale>", SortedSet.class, byText, false),
                leaf("TreeSet<java.math.BigDecimal>", TreeSet.class, byScale, false),
                leaf("EnumSet<?>", EnumSet.class, EnumSet.noneOf(Colour.class), false),
                leaf("Queue<String>", Queue.class, new ArrayDeque<>(List.of("a")), false),
                leaf("Titled<String>", Titled.class, titled, false));
    }

    private static Cell<Object> cell(Object content) {
        Cell<Object> cell = new Cell<>();
        cell.content = content;
        return cell;
    }

    private static List<UnaryOperator<Sample>> containers() {
        return List.of(
                collection(List.class, ArrayList::new),
                collection(Iterable.class, ArrayList::new),
                collection(Collection.class, ArrayList::new),
                collection(AbstractList.class, ArrayList::new),
                collection(Queue.class, LinkedList::new),
                collection(Stack.class, Stack::new),
                collection(CopyOnWriteArrayList.class, CopyOnWriteArrayList::new),
                collection(Row.class, Row::new),
                map(Map.class, HashMap::new),
                map(HashMap.class, HashMap::new),
                map(SortedMap.class, TreeMap::new),
                map(ConcurrentMap.class, ConcurrentHashMap::new),
                map(ConcurrentNavigableMap.class, ConcurrentSkipListMap::new),
                around("List<? extends #>", List.class, value -> List.of(value), DeclaredTypesTest::only),
                around("List<#>[]", List[].class, value -> new List<?>[] {List.of(value)}, array -> only(array[0])),
                around("Optional<#>", Optional.class, Optional::of, optional -> optional.get()),
                around(
                        "Map.Entry<String, #>",
                        Map.Entry.class,
                        value -> Map.entry("key", value),
                        entry -> entry.getValue()),
                around("Box<#>", Box.class, Box::new, box -> box.content()),
                around("Cell<#>", Cell.class, DeclaredTypesTest::cell, cell -> Objects.requireNonNull(cell.content)));
    }

    /* The compiler is slow to start, so one try has many types. */
    @Provide
    Arbitrary<List<Sample>> samples() {
        Arbitrary<Sample> inSets = Arbitraries.of(leaves())
                .flatMap(leaf -> Arbitraries.of(
                        leaf,
                        leaf,
                        collection(Set.class, HashSet::new).apply(leaf),
                        collection(HashSet.class, HashSet::new).apply(leaf)));
        return Combinators.combine(inSets, Arbitraries.of(containers()).list().ofMaxSize(3))
                .as((leaf, containers) -> {
                    Sample sample = leaf;
                    for (UnaryOperator<Sample> container : containers) {
                        sample = container.apply(sample);
                    }
                    return sample;
                })
                .list()
                .ofSize(Scale.isFull() ? 150 : 40);
    }

    @net.jqwik.api.Tag("slow")
    @Property(tries = 3, seed = "20261229", shrinking = ShrinkingMode.OFF)
    void value_isReadAsDeclared_orRefusedWithItsComponent(@ForAll("samples") List<Sample> samples) throws Exception {
        Path folder = Files.createTempDirectory("declared-types");
        try (URLClassLoader loader = compile(samples, folder)) {
            for (int index = 0; index < samples.size(); index++) {
                check(
                        samples.get(index),
                        loader.loadClass("Types$Whole" + index),
                        loader.loadClass("Types$Plain" + index));
            }
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static URLClassLoader compile(List<Sample> samples, Path folder) throws Exception {
        StringBuilder source = new StringBuilder(
                "import java.util.*; import org.crdt4j.document.*; import " + HERE + ".*; public class Types {");
        for (int index = 0; index < samples.size(); index++) {
            String type = samples.get(index).source;
            source.append(
                    "public record Whole%1$d(%3$s %2$s content) {} public static class Plain%1$d extends Cell<%2$s> {}%n"
                            .formatted(index, type, type.startsWith("Set<") ? "" : "@MergeAs(Kind.REGISTER)"));
        }
        Path file = Files.writeString(folder.resolve("Types.java"), source + "}");
        String classes = locationOf(DeclaredTypesTest.class) + File.pathSeparator + locationOf(Codec.class);
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-nowarn", "-cp", classes, file.toString()));
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, DeclaredTypesTest.class.getClassLoader());
    }

    private static Path locationOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static void check(Sample sample, Class<?> whole, Class<?> plain) throws ReflectiveOperationException {
        Codec codec = Codec.builder()
                .register(Colour.class, 100)
                .register(Box.class, 101)
                .register(Cell.class, 102)
                .register(whole, 103)
                .register(plain, 104)
                .build();
        Record record = (Record) whole.getConstructors()[0].newInstance(sample.value);
        Object object = plain.getConstructor().newInstance();
        plain.getField("content").set(object, sample.value);
        RecordPart content = RecordType.of(whole).parts().get(0);
        check(
                sample,
                "a record",
                codec,
                replica -> replica.register("it").assign(record),
                replica -> content.valueIn(replica.register("it").value().orElseThrow()));
        check(
                sample,
                "a plain class",
                codec,
                replica -> replica.register("it").assign(object),
                replica -> ((Cell<?>) replica.register("it").value().orElseThrow()).content);
        check(
                sample,
                "a document",
                codec,
                replica -> replica.document("it").write(record),
                replica -> content.valueIn(replica.document("it").read(record.getClass())));
    }

    private static void check(
            Sample sample,
            String place,
            Codec codec,
            Consumer<Replica> write,
            Function<Replica, @Nullable Object> read) {
        try (Replica writer = Replica.builder("writer").codec(codec).open();
                Replica relay = Replica.builder("relay").codec(codec).open();
                Replica reader = Replica.builder("reader").codec(codec).open()) {
            if (sample.isSupported) {
                write.accept(writer);
                writer.deltasSince(relay.version()).forEach(relay::receive);
                relay.deltasSince(reader.version()).forEach(reader::receive);
                sample.check.accept(read.apply(reader));
            } else {
                String message = assertThrows(IllegalArgumentException.class, () -> write.accept(writer))
                        .toString();
                assertTrue(message.contains(".content)"), message);
                assertEquals(reader.version(), writer.version());
            }
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(sample + " in " + place + ": " + failure, failure);
        }
    }
}
