// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.document.Document;
import org.crdt4j.log.CausalLog;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpMaxRegister;
import org.crdt4j.op.OpMinRegister;
import org.crdt4j.op.OpMultiValueRegister;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.op.PureOperationLog;
import org.crdt4j.op.PureSpecification;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MaxRegister;
import org.crdt4j.register.MinRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.replica.types.BuiltinTypes;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.ConfirmationSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;

/** The functions of {@code read} and {@code update} reach no stored value that can be changed, through any public reader of a type. */
final class FunctionsGetCopiesTest {

    /** A changeable class that can be a key too. */
    public static final class Bean implements Comparable<Bean> {
        int id;
        int amount;

        static Bean of(int id) {
            Bean bean = new Bean();
            bean.id = id;
            return bean;
        }

        @Override
        public int compareTo(Bean other) {
            return Integer.compare(id, other.id);
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Bean other && id == other.id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    record Tag(String name, List<String> aliases) {}

    /** A filled object, and one way to give it to a function. */
    private record Subject(String name, Consumer<Consumer<Object>> run) {}

    /* These methods change an object, or are a part of replication. */
    private static final Set<String> NO_READERS =
            Set.of("merge", "fork", "copyIn", "observe", "change", "reportDeletion", "leftOut", "answered", "crdtType");

    private static final Codec CODEC =
            Codec.builder().register(Bean.class, 100).register(Tag.class, 101).build();
    private static final Map<Class<?>, List<Method>> READERS = new ConcurrentHashMap<>();
    private static final Bean ONE = Bean.of(1);

    private final Replica replica = Replica.builder("ann").codec(CODEC).open();
    private final List<Subject> subjects = new ArrayList<>();
    private final Set<String> filledTypes = new TreeSet<>();

    @Test
    void noReaderOfAnyType_givesOutAStoredValue() {
        fillStateBasedTypes();
        fillOperationBasedTypes();
        fillFieldsOfADocument();
        Set<String> leaks = new TreeSet<>();
        for (Subject subject : subjects) {
            Set<Bean> shown = Collections.newSetFromMap(new IdentityHashMap<>());
            subject.run.accept(object -> read(object, (reader, bean) -> shown.add(bean)));
            assertTrue(!shown.isEmpty(), subject.name + " has shown no value");
            /* Two calls get the same instance only if the replica holds it. */
            subject.run.accept(object -> read(object, (reader, bean) -> {
                if (shown.contains(bean)) {
                    leaks.add(reader + " in " + subject.name);
                }
            }));
        }
        assertEquals(Set.of(), leaks, "return the results of these readers through shown or shownKeys");
    }

    @Test
    void eachTypeWithValuesOfTheApplication_isFilledHere() {
        fillStateBasedTypes();
        fillOperationBasedTypes();
        Set<String> missing = new TreeSet<>();
        for (CrdtType<?, ?, ?> type : BuiltinTypes.all()) {
            if (!type.name().startsWith("operations(")) {
                missing.add(replica.object("empty " + type.name(), type).read(FunctionsGetCopiesTest::nameIfGeneric));
            }
        }
        BuiltinTypes.operationBased().forEach(type -> missing.add(nameIfGeneric(type.create())));
        missing.remove("");
        missing.removeAll(filledTypes);
        assertEquals(Set.of(), missing, "add these types to the methods that fill objects in this test");
    }

    private static String nameIfGeneric(Object object) {
        return object.getClass().getTypeParameters().length > 0
                ? object.getClass().getName()
                : "";
    }

    @Test
    void changedCopy_countsOnlyIfItIsWritten() {
        var carts = replica.mapOf("carts", Sequence.<Bean>type());
        carts.update("ann", list -> list.addAll(0, List.of(Bean.of(1), Bean.of(2))));
        carts.update("ann", list -> {
            list.get(0).amount = 5;
            list.get(1).amount = 7;
            list.add(list.get(1));
        });
        Replica peer = Replica.builder("bob").codec(CODEC).open();
        replica.deltasSince(peer.version()).forEach(peer::receive);
        for (Replica each : List.of(replica, peer)) {
            assertEquals(
                    Optional.of(List.of(0, 0, 7)),
                    each.mapOf("carts", Sequence.<Bean>type())
                            .read(
                                    "ann",
                                    list -> list.value().stream()
                                            .map(bean -> bean.amount)
                                            .toList()));
        }
    }

    @Test
    void arrayIsFoundAgain_withinOneFunction() {
        var files = replica.mapOf("files", Sequence.<byte[]>type());
        files.update("a", list -> list.addAll(0, List.of(new byte[] {1}, new byte[] {2})));
        files.update("a", list -> list.remove(list.value().indexOf(list.get(1))));
        assertEquals(Optional.of(1), files.read("a", Sequence::size));
        assertArrayEquals(new byte[] {1}, files.read("a", list -> list.get(0)).orElseThrow());
    }

    @Test
    void changedKey_doesNotEscapeAClear() {
        var set = replica.operations("map", OpLastWriterWinsMap.<Bean, String>type());
        set.update(it -> it.put(ONE, "a"));
        set.update(it -> {
            it.entries().keySet().forEach(key -> key.id = 9);
            return it.clear();
        });
        assertEquals(Map.of(), set.value());
    }

    @Test
    void immutableValue_isNotCopied() {
        Tag tag = new Tag("java", List.of("jdk"));
        var tags = replica.mapOf("tags", Sequence.<Tag>type());
        tags.update("post", list -> list.add(tag));
        assertSame(tag, tags.read("post", list -> list.value().getFirst()).orElseThrow());
    }

    @Test
    void whatAQueryBuilds_comesBackAsItIs() {
        var sets = replica.mapOf("sets", AddWinsSet.<String>type());
        var operations = replica.operations("set", OpAddWinsSet.<String>type());
        sets.update("a", set -> set.add("x"));
        SequencedSet<String> ordered = Collections.unmodifiableSequencedSet(new LinkedHashSet<>(List.of("b", "a")));
        for (Object built : List.of(ordered, new byte[1], ONE, List.of(ONE), Collections.unmodifiableMap(Map.of()))) {
            assertSame(built, sets.read("a", _ -> built).orElseThrow());
            assertSame(built, operations.read(_ -> built));
        }
    }

    @Test
    void afterAFunctionHasThrown_noReadGetsItsCopies() {
        var map = replica.object("map", LastWriterWinsMap.<String, Bean>type());
        map.update(it -> it.put("a", ONE));
        List<Bean> kept = new ArrayList<>();
        try {
            map.read(it -> {
                kept.add(it.get("a").orElseThrow());
                kept.getFirst().amount = 5;
                throw new IllegalStateException();
            });
        } catch (IllegalStateException _) {
            assertNotSame(ONE, kept.getFirst());
        }
        assertEquals(0, replica.<String, Bean>map("map").get("a").orElseThrow().amount);
    }

    private void fillStateBasedTypes() {
        alone(GrowOnlySet.<Bean>type(), it -> it.add(ONE));
        alone(TwoPhaseSet.<Bean>type(), it -> it.add(ONE));
        alone(MaxRegister.<Bean>type(), it -> it.assign(ONE));
        alone(MinRegister.<Bean>type(), it -> it.assign(ONE));
        alone(ConfirmationSet.<Bean>type(), it -> {
            it.seal(Set.of(ONE, Bean.of(2)));
            it.confirm(ONE);
        });
        causal(AddWinsSet.<Bean>type(), it -> it.add(ONE));
        causal(RemoveWinsSet.<Bean>type(), it -> it.add(ONE));
        causal(LastWriterWinsSet.<Bean>type(), it -> it.add(ONE));
        causal(LastWriterWinsRegister.<Bean>type(), it -> it.assign(ONE));
        causal(MultiValueRegister.<Bean>type(), it -> it.assign(ONE));
        causal(LastWriterWinsMap.<Bean, Bean>type(), it -> it.put(ONE, ONE));
        causal(ExpiringMap.<Bean, Bean>type(), it -> it.put(ONE, ONE, Duration.ofDays(1)));
        causal(MultiMap.<Bean, Bean>type(), it -> it.put(ONE, ONE));
        causal(CounterMap.<Bean>type(), it -> it.increment(ONE));
        causal(CausalLog.<Bean>type(), it -> it.append(ONE));
        causal(Sequence.<Bean>type(), it -> it.add(ONE));
        causal(MovableList.<Bean>type(), it -> it.add(0, ONE));
        causal(RichText.type(), it -> {
            it.insert(0, "a");
            it.mark(0, 1, "comment", ONE);
        });
    }

    private void fillOperationBasedTypes() {
        operations(OpGrowOnlySet.<Bean>type(), it -> it.add(ONE));
        operations(OpTwoPhaseSet.<Bean>type(), it -> it.add(ONE));
        operations(OpAddWinsSet.<Bean>type(), it -> it.add(ONE));
        operations(OpRemoveWinsSet.<Bean>type(), it -> it.add(ONE));
        operations(OpLastWriterWinsRegister.<Bean>type(), it -> it.assign(ONE));
        operations(OpMultiValueRegister.<Bean>type(), it -> it.assign(ONE));
        operations(OpMaxRegister.<Bean>type(), it -> it.assign(ONE));
        operations(OpMinRegister.<Bean>type(), it -> it.assign(ONE));
        operations(OpLastWriterWinsMap.<Bean, Bean>type(), it -> it.put(ONE, ONE));
        operations(OpCounterMap.<Bean>type(), it -> it.increment(ONE));
        operations(OpSequence.<Bean>type(), it -> it.add(ONE));
        operations(OpCausalLog.<Bean>type(), it -> it.append(ONE));
        operations(PureOperationLog.type("beans", new AllBeans(), WireFormat.<Bean>value()), _ -> ONE);
        var tree = replica.operations("movable-tree", MovableTree.<Bean, Bean>type());
        tree.update(it -> it.addTop(Bean.of(0), ONE));
        tree.update(it -> it.add(ONE, Bean.of(0), ONE));
        tree.update(it -> it.add(Bean.of(2), ONE, ONE));
        tree.update(it -> it.add(Bean.of(3), ONE, ONE));
        tree.update(it -> it.remove(Bean.of(3)));
        operations(MovableTree.<Bean, Bean>type(), it -> it.rename(ONE, ONE));
    }

    private void fillFieldsOfADocument() {
        ReplicatedDocument document = replica.document("fields");
        document.update(it -> {
            it.at("list").<Bean>updateList(list -> list.add(ONE));
            it.at("movable").<Bean>updateMovableList(list -> list.add(0, ONE));
            it.at("rich").updateRichText(text -> {
                text.insert(0, "a");
                text.mark(0, 1, "comment", ONE);
            });
        });
        Map.<String, BiConsumer<Document, Consumer<Object>>>of(
                        "a list", (it, function) -> it.at("list").updateList(function),
                        "a movable list", (it, function) -> it.at("movable").updateMovableList(function),
                        "a rich text", (it, function) -> it.at("rich").updateRichText(function),
                        "the value", (it, function) -> function.accept(Optional.of(it.value())))
                .forEach((name, use) -> subjects.add(new Subject(
                        name + " of a document", function -> document.update(it -> use.accept(it, function)))));
    }

    private static final class AllBeans implements PureSpecification<Bean, List<Bean>> {
        @Override
        public List<Bean> value(List<Bean> kept) {
            return List.copyOf(kept);
        }

        @Override
        public boolean makesRedundant(Bean newer, Bean older) {
            return false;
        }
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> void alone(CrdtType<T, D, C> type, Consumer<T> fill) {
        var object = replica.object(type.name(), type);
        object.update(fill);
        filledTypes.add(object.read(FunctionsGetCopiesTest::nameIfGeneric));
        subjects.add(new Subject("read of " + type.name(), function -> object.read(asQuery(function))));
        subjects.add(new Subject("update of " + type.name(), object::update));
    }

    private <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void causal(
            CausalType<T, S, C> type, Consumer<T> fill) {
        alone(type, fill);
        String name = "map of " + type.name();
        var map = replica.mapOf(name, type);
        map.update("a", fill);
        subjects.add(new Subject("read of a " + name, function -> map.read("a", asQuery(function))));
        subjects.add(new Subject(
                "transaction on a " + name,
                function -> replica.update(tx -> tx.mapOf(name, type).update("a", function))));
        var maps = replica.mapOf("map of " + name, ObservedRemoveMap.<Bean, T, S, C>of(type));
        maps.update("a", inner -> inner.update(ONE, fill));
        subjects.add(new Subject("update of a map of a " + name, function -> maps.update("a", function)));
        subjects.add(new Subject(
                "inner update of a " + name, function -> maps.update("a", inner -> inner.update(ONE, function))));
    }

    private <T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C> void operations(
            OpType<T, O, S> type, Function<T, O> fill) {
        var object = replica.operations(type.name(), type);
        object.update(fill);
        filledTypes.add(object.read(FunctionsGetCopiesTest::nameIfGeneric));
        subjects.add(new Subject("read of " + type.name(), function -> object.read(asQuery(function))));
        /* An operation could replace the stored value, so the update is abandoned. */
        subjects.add(new Subject("update of " + type.name(), function -> {
            try {
                object.update(it -> {
                    function.accept(it);
                    throw new Abandoned();
                });
            } catch (Abandoned _) {
                assertEquals(0, object.pending());
            }
        }));
    }

    @SuppressWarnings("serial") // it is never serialized
    private static final class Abandoned extends RuntimeException {}

    private static Function<Object, Boolean> asQuery(Consumer<Object> function) {
        return object -> {
            function.accept(object);
            return true;
        };
    }

    private interface Finder {
        void found(String reader, Bean bean);
    }

    /* Calls each public method that can give out a value, and passes on each bean in its result. */
    private static void read(Object object, Finder finder) {
        if (object instanceof Optional<?> result) {
            search(result, "value", finder);
            return;
        }
        for (Method method : READERS.computeIfAbsent(object.getClass(), FunctionsGetCopiesTest::readersOf)) {
            String name = object.getClass().getSimpleName() + "." + method.getName();
            Consumer<Object> receiver = result -> search(result, name, finder);
            for (Instant time : List.of(Instant.EPOCH, Instant.parse("2200-01-01T00:00:00Z"))) {
                Object[] arguments = Arrays.stream(method.getParameterTypes())
                        .map(type -> argumentFor(type, time, receiver, name))
                        .toArray();
                receiver.accept(invoke(method, object, arguments));
            }
        }
    }

    private static List<Method> readersOf(Class<?> type) {
        Set<String> internal = internalMethodsOf(type);
        return Stream.of(type.getMethods())
                .filter(method -> isReader(method, type) && !internal.contains(method.getName()))
                .toList();
    }

    private static boolean isReader(Method method, Class<?> owner) {
        Class<?> result = method.getReturnType();
        boolean hasReceiver = List.of(method.getParameterTypes()).contains(Consumer.class);
        boolean isOperation = OpCrdt.class.isAssignableFrom(owner) && isOperation(result);
        return !Modifier.isStatic(method.getModifiers())
                && !(method.isBridge() && result != void.class && hasOtherForm(method))
                && method.getDeclaringClass() != Object.class
                && !NO_READERS.contains(method.getName())
                && (result == void.class ? hasReceiver : !result.isPrimitive())
                && Stream.of(Delta.class, DotStore.class, String.class, Number.class)
                        .noneMatch(type -> type.isAssignableFrom(result))
                && !isOperation;
    }

    /* Reflection does not show that annotation, so it is read from the class files. */
    private static Set<String> internalMethodsOf(Class<?> type) {
        Set<String> names = new TreeSet<>();
        if (type == null || !type.getName().startsWith("org.crdt4j.")) {
            return names;
        }
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            for (MethodModel method : ClassFile.of().parse(in.readAllBytes()).methods()) {
                if (method.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                        .flatMap(attribute -> attribute.annotations().stream())
                        .anyMatch(each -> each.className().equalsString(InternalApi.class.descriptorString()))) {
                    names.add(method.methodName().stringValue());
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        names.addAll(internalMethodsOf(type.getSuperclass()));
        Stream.of(type.getInterfaces()).forEach(each -> names.addAll(internalMethodsOf(each)));
        return names;
    }

    private static boolean hasOtherForm(Method bridge) {
        return Stream.of(bridge.getDeclaringClass().getDeclaredMethods())
                .anyMatch(other -> !other.isBridge() && other.getName().equals(bridge.getName()));
    }

    private static boolean isOperation(Class<?> type) {
        return type.getName().endsWith("Operation") || type.getName().matches("org\\.crdt4j\\.op\\.\\w+\\$\\w+");
    }

    private static Object argumentFor(Class<?> type, Instant time, Consumer<Object> receiver, String reader) {
        Map<Class<?>, Object> arguments = Map.of(
                Object.class,
                ONE,
                int.class,
                0,
                Set.class,
                Set.of(),
                Instant.class,
                time,
                HybridTimestamp.class,
                HybridTimestamp.of(time),
                Consumer.class,
                receiver,
                Function.class,
                asQuery(receiver),
                CausalCrdt.class,
                new AddWinsSet<>());
        assertTrue(arguments.containsKey(type), reader + " needs an argument of " + type + " here, or is no reader");
        return arguments.get(type);
    }

    private static Object invoke(Method method, Object object, Object... arguments) {
        try {
            return method.invoke(object, arguments);
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError(method.toString(), failure);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a reader returns the default that it was given
    private static void search(Object result, String reader, Finder finder) {
        Consumer<Object> deeper = part -> search(part, reader, finder);
        switch (result) {
            case Bean bean when bean != ONE -> finder.found(reader, bean);
            case Crdt<?, ?> child -> read(child, finder);
            case Optional<?> optional -> optional.ifPresent(deeper);
            case Iterable<?> iterable -> iterable.forEach(deeper);
            case Iterator<?> iterator -> iterator.forEachRemaining(deeper);
            case Spliterator<?> spliterator -> spliterator.forEachRemaining(deeper);
            case Stream<?> stream -> stream.forEach(deeper);
            case Map<?, ?> map ->
                Stream.of(map.keySet(), map.values(), map.entrySet(), map.get(ONE))
                        .forEach(deeper);
            case Map.Entry<?, ?> entry ->
                Stream.of(entry.getKey(), entry.getValue()).forEach(deeper);
            case Record record -> {
                for (RecordComponent component : record.getClass().getRecordComponents()) {
                    deeper.accept(invoke(component.getAccessor(), record));
                }
            }
            case null, default -> {}
        }
    }
}
