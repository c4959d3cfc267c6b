// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.annotation.CheckReturnValue;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.replica.types.BuiltinTypes;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

/** An operation that no update would apply is refused, by each mutator of each built-in type. */
@SuppressWarnings({"unchecked", "rawtypes", "CheckReturnValue"
}) // the types are found by reflection, and misused on purpose
final class UnappliedOperationsTest {
    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
    private static final SourceId EVENT = new SourceId("sales", 0, 0);

    private static final JavaClasses IMPORTED = new ClassFileImporter()
            .importClasses(BuiltinTypes.operationBased().stream()
                    .map(type -> type.create().getClass())
                    .toArray(Class<?>[]::new));

    private static final Map<Class<?>, Object> ARGUMENTS = Map.of(
            int.class,
            0,
            long.class,
            1L,
            CharSequence.class,
            "tea",
            Comparable.class,
            "tea",
            Instant.class,
            PAST,
            HybridTimestamp.class,
            HybridTimestamp.of(PAST),
            Collection.class,
            List.of(),
            Map.class,
            Map.of("tea", 1L),
            VersionVector.class,
            VersionVector.empty());

    @TestFactory
    Stream<DynamicTest> eachMutator_worksOnlyAsTheOneOperationOfAnUpdate() {
        return BuiltinTypes.operationBased().stream()
                .flatMap(type -> mutatorsOf(type).stream()
                        .map(method ->
                                DynamicTest.dynamicTest(type.name() + ": " + method, () -> check(type, method))));
    }

    /* A mutator is known by its result, so one that lacks an annotation is found too. */
    private static List<Method> mutatorsOf(OpType<?, ?, ?> type) {
        Class<?> objects = type.create().getClass();
        List<Method> mutators = Stream.of(objects.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .filter(method -> method.getReturnType().getSimpleName().matches(".*Operation|Add|Assign"))
                .toList();
        assertNotEquals(List.of(), mutators, "No method of " + objects + " is known to return an operation.");
        // Reflection does not see this annotation, which is only in the class file.
        List<String> names = mutators.stream().map(Method::getName).toList();
        IMPORTED.get(objects).getAllMethods().stream()
                .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                .filter(method -> method.isAnnotatedWith(CheckReturnValue.class))
                .forEach(method -> assertTrue(names.contains(method.getName()), method::toString));
        return mutators;
    }

    private static void check(OpType type, Method method) {
        Function<Object, Object> mutator = object -> call(method, object);
        Function<Object, Object> twice = object -> {
            mutator.apply(object);
            return mutator.apply(object);
        };
        OpReplica plain = new OpReplica(type);
        List<Function> content = contentOf(plain.object());
        content.forEach(plain::update);
        assertRefused(() -> mutator.apply(plain.object()));
        assertRefused(() -> plain.update(twice));
        assertEquals(content.size(), plain.delivered().get(plain.replica()));
        plain.update(mutator);

        try (Replica replica = Replica.builder("eu").open()) {
            ReplicatedOperations handle = replica.operations("object", type);
            content.forEach(handle::update);
            Object before = handle.value();
            assertRefused(() -> handle.read(mutator));
            assertRefused(() -> handle.update(twice));
            assertRefused(
                    () -> replica.update(tx -> tx.operations("object", type).read(mutator)));
            assertRefused(
                    () -> replica.update(tx -> tx.operations("object", type).update(twice)));
            assertEquals(before, handle.value());
            handle.update(mutator);
        }
    }

    private static List<Function> contentOf(OpCrdt<?, ?, ?> object) {
        if (object instanceof MovableTree) {
            return List.of(tree -> ((MovableTree) tree).addTop("first"), tree -> ((MovableTree) tree).addTop("second"));
        }
        return object instanceof OpSequence ? List.of(list -> ((OpSequence) list).add("first")) : List.of();
    }

    private static Object call(Method method, Object object) {
        Class<?>[] parameters = method.getParameterTypes();
        Object[] arguments = new Object[parameters.length];
        for (int index = 0; index < arguments.length; index++) {
            String node = index > 0 ? "second" : method.getName().startsWith("add") ? "new" : "first";
            arguments[index] = ARGUMENTS.getOrDefault(parameters[index], node);
        }
        try {
            return method.invoke(object, arguments);
        } catch (InvocationTargetException failure) {
            throw (RuntimeException) failure.getCause();
        } catch (IllegalAccessException failure) {
            throw new LinkageError(method.toString(), failure);
        }
    }

    private static void assertRefused(Executable mistake) {
        String message = assertThrows(IllegalStateException.class, mistake).getMessage();
        assertTrue(message.contains("into a transaction"), message);
    }

    @Test
    void functionThatReturnsAnotherOperation_isRefused() {
        var likes = new OpReplica<>(OpPnCounter.type());
        assertRefused(() -> likes.update(counter -> {
            counter.increment(2);
            return new OpPnCounter.Add(2);
        }));
        likes.update(counter -> new OpPnCounter.Add(3));
        assertEquals(3, likes.object().value());
    }

    @Test
    void eventWithTwoOperations_isRefused_andCanBeAcceptedLater() {
        Function<OpPnCounter, OpPnCounter.Add> twice = counter -> {
            counter.increment(2);
            return counter.decrement();
        };
        var consumer = new SourceConsumer<>(OpPnCounter.type(), ReplicaId.of(1), new HybridClock(() -> PAST));
        assertRefused(() -> consumer.accept(EVENT, PAST, twice));
        assertTrue(consumer.accept(EVENT, PAST, OpPnCounter::increment));
        try (Replica replica = Replica.builder("eu").open()) {
            var sold = replica.operations("sold", OpPnCounter.type());
            assertRefused(() -> sold.accept(EVENT, PAST, twice));
            assertRefused(() -> HandleInternals.acceptRange(sold, EVENT.source(), 0, 1, Map.of(0L, twice)));
            assertTrue(sold.accept(EVENT, PAST, OpPnCounter::increment));
            assertFalse(sold.accept(EVENT, PAST, OpPnCounter::increment));
        }
    }

    @Test
    void restoredReplica_refusesToo() {
        var likes = OpReplica.restore(OpPnCounter.type(), new OpReplica<>(OpPnCounter.type()).snapshot());
        assertRefused(() -> likes.object().increment());
    }

    @Test
    void updatesInsideOfAFunctionAndOfAnObserver_allCount() {
        var likes = new OpReplica<>(OpPnCounter.type());
        likes.object().observe(change -> {
            if (likes.object().value() == 1) {
                likes.update(counter -> counter.increment(10));
            }
        });
        likes.update(counter -> {
            OpPnCounter.Add outer = counter.increment(100);
            likes.update(OpPnCounter::increment);
            return outer;
        });
        assertEquals(111, likes.object().value());
    }

    @Test
    void objectWithoutAReplica_makesOperationsForItsApplication() {
        OpPnCounter counter = OpPnCounter.type().create();
        assertEquals(
                List.of(1L, 2L),
                List.of(counter.increment().amount(), counter.increment(2).amount()));
    }
}
