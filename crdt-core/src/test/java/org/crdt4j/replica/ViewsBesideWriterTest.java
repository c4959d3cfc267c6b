// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * One call of a live view has the result that a collection of the JDK has before or after a change, whichever two reads the change falls
 * between. The methods are found by reflection, so a newer JDK adds its own.
 */
class ViewsBesideWriterTest {

    private static final String MUTATORS = "(add|put|remove|replace|retain|compute).*|clear|merge|set|sort";

    private static final List<List<Integer>> CONTENTS =
            List.of(List.of(), List.of(1), List.of(1, 3), List.of(2, 3), List.of(1, 2), List.of(3, 1, 2, 1));

    private record Call<T>(String name, Function<T, Object> result) {}

    @Test
    void list() {
        check(callsOf(List.class, content -> content), content -> content, ViewsBesideWriterTest::listView);
    }

    @Test
    void reversedList() {
        check(
                callsOf(List.class, content -> content),
                ViewsBesideWriterTest::reversed,
                now -> listView(() -> reversed(now.get())).reversed());
    }

    @Test
    void set() {
        Function<List<Integer>, Set<Integer>> model = content -> Collections.unmodifiableSet(new TreeSet<>(content));
        check(
                callsOf(Set.class, model),
                model,
                now -> new SetView<>(
                        element -> now.get().contains(element), () -> now.get().size(), now));
    }

    @Test
    void map() {
        Function<List<Integer>, Map<Integer, Integer>> model = content -> {
            Map<Integer, Integer> map = new TreeMap<>();
            content.forEach(key -> map.put(key, -key));
            return Collections.unmodifiableMap(map);
        };
        check(
                callsOf(Map.class, model),
                model,
                now -> new MapView<>(
                        key -> Optional.ofNullable(now.get().get(key)),
                        () -> now.get().size(),
                        now));
    }

    @Test
    void endsOfAList() {
        List<Call<List<Integer>>> calls = List.of(
                new Call<>(
                        "getFirst",
                        list -> list instanceof ListView<Integer> view
                                ? view.getFirst()
                                : list.iterator().next()),
                new Call<>(
                        "getLast",
                        list -> list instanceof ListView<Integer> view
                                ? view.getLast()
                                : reversed(list).iterator().next()));
        check(calls, content -> content, ViewsBesideWriterTest::listView);
    }

    @Test
    void reversedList_isLiveAndReadOnly() {
        ReplicatedList<String> list = Replica.builder("eu").open().list("list");
        ListView<String> view = (ListView<String>) list.elements();
        List<String> reversed = view.reversed();
        assertThrows(NoSuchElementException.class, view::getLast);
        list.addAll(List.of("a", "b"));
        assertEquals(List.of("b", "a"), reversed);
        assertThrows(UnsupportedOperationException.class, () -> reversed.add("c"));
        assertThrows(UnsupportedOperationException.class, reversed::clear);
    }

    @Test
    void viewsOfHandles_findNoNull() {
        Replica replica = Replica.builder("eu").open();
        replica.list("list").add(1);
        replica.causalLog("log").append(1);
        replica.set("set").add(1);
        replica.map("map").put(1, 1);
        for (List<Object> list : List.of(
                replica.list("list").elements(), replica.causalLog("log").items())) {
            assertEquals(-1, list.lastIndexOf(null));
            assertFalse(list.containsAll(Arrays.asList(1, null)));
        }
        assertFalse(replica.set("set").elements().containsAll(Arrays.asList(1, null)));
        assertFalse(replica.set("set").elements().equals(Collections.singleton(null)));
        assertFalse(replica.map("map").view().equals(Collections.singletonMap(null, 1)));
        assertEquals(7, replica.map("map").view().getOrDefault(null, 7));
    }

    @Test
    void streamsOfAText_keepToOneState() {
        ReplicatedText text = Replica.builder("eu").open().text("text");
        for (Function<CharSequence, IntStream> stream :
                List.<Function<CharSequence, IntStream>>of(CharSequence::chars, CharSequence::codePoints)) {
            text.append("abc");
            Iterator<Integer> units = stream.apply(text).iterator();
            assertEquals('a', (int) units.next());
            text.clear();
            assertEquals(List.of((int) 'b', (int) 'c'), contentOf(units));
        }
    }

    /* A change cannot be placed inside a call of a handle, but each inherited method except isEmpty would read several times. */
    @Test
    void text_inheritsNoMethodThatReadsTwice() throws NoSuchMethodException {
        for (Method method : CharSequence.class.getMethods()) {
            if (method.isDefault() && !method.getName().equals("isEmpty")) {
                Method own = ReplicatedText.class.getMethod(method.getName(), method.getParameterTypes());
                assertEquals(ReplicatedText.class, own.getDeclaringClass(), method.getName());
            }
        }
    }

    @Test
    void getCharsOfAText_copiesARange() {
        ReplicatedText text = Replica.builder("eu").open().text("text");
        text.append("abcd");
        char[] target = "....".toCharArray();
        text.getChars(1, 3, target, 2);
        assertThrows(IndexOutOfBoundsException.class, () -> text.getChars(3, 5, target, 0));
        assertThrows(IndexOutOfBoundsException.class, () -> text.getChars(0, 2, target, 3));
        assertEquals("..bc", new String(target));
    }

    private static ListView<Integer> listView(Supplier<List<Integer>> now) {
        return new ListView<>(index -> now.get().get(index), () -> now.get().size(), now);
    }

    private static List<Integer> reversed(List<Integer> list) {
        List<Integer> copy = new ArrayList<>(list);
        Collections.reverse(copy);
        return Collections.unmodifiableList(copy);
    }

    private static <T> void check(
            List<Call<T>> calls, Function<List<Integer>, T> model, Function<Supplier<T>, T> view) {
        Set<String> wrong = new TreeSet<>();
        for (Call<T> call : calls) {
            for (T before : CONTENTS.stream().map(model).toList()) {
                for (T after : CONTENTS.stream().map(model).toList()) {
                    List<Object> right = Arrays.asList(outcome(call, before), outcome(call, after));
                    for (int readsBefore = 1; readsBefore <= 4; readsBefore++) {
                        int[] left = {readsBefore};
                        Object result = outcome(call, view.apply(() -> left[0]-- > 0 ? before : after));
                        if (!right.contains(result)) {
                            wrong.add(call.name + " is " + result + " while " + before + " becomes " + after);
                        }
                    }
                }
            }
        }
        assertTrue(wrong.isEmpty(), () -> String.join("\n", wrong));
    }

    private static <T> Object outcome(Call<T> call, T subject) {
        try {
            return contentOf(call.result.apply(subject));
        } catch (IllegalArgumentException backwards) {
            return IllegalArgumentException.class;
        } catch (IndexOutOfBoundsException outside) {
            return IndexOutOfBoundsException.class;
        } catch (NoSuchElementException empty) {
            return NoSuchElementException.class;
        }
    }

    private static Object contentOf(Object result) {
        List<Object> content = new ArrayList<>();
        if (result instanceof Iterator<?> iterator) {
            iterator.forEachRemaining(content::add);
        } else if (result instanceof Spliterator<?> spliterator) {
            spliterator.forEachRemaining(content::add);
        } else if (result instanceof BaseStream<?, ?> stream) {
            return contentOf(stream.iterator());
        } else if (result instanceof Iterable<?> iterable) {
            return contentOf(iterable.iterator());
        } else {
            return result instanceof Object[] array ? Arrays.asList(array) : result;
        }
        return content;
    }

    private static <T> List<Call<T>> callsOf(Class<?> type, Function<List<Integer>, T> model) {
        List<Call<T>> calls = new ArrayList<>(List.of(new Call<>("toString", Object::toString)));
        for (Method method : type.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers()) && !method.getName().matches(MUTATORS)) {
                Stream<List<Object>> choices = Stream.of(List.of());
                for (Class<?> parameter : method.getParameterTypes()) {
                    List<?> values = method.getName().equals("equals")
                            ? CONTENTS.stream().map(model).toList()
                            : valuesOf(parameter);
                    choices = choices.flatMap(first -> values.stream()
                            .map(value -> Stream.concat(first.stream(), Stream.of(value))
                                    .toList()));
                }
                choices.forEach(arguments -> calls.add(
                        new Call<>(method.getName() + arguments, subject -> invoke(method, subject, arguments))));
            }
        }
        return calls;
    }

    /* The class of a consumer stands for a new consumer in each call. */
    private static List<?> valuesOf(Class<?> parameter) {
        if (parameter == int.class) {
            return List.of(0, 2);
        } else if (parameter == Object.class) {
            return List.of(1, 2, -2);
        } else if (parameter == Collection.class) {
            return CONTENTS;
        } else if (parameter == Object[].class) {
            return List.of((Object) new Integer[0]);
        } else if (parameter == IntFunction.class) {
            return List.<IntFunction<Integer[]>>of(Integer[]::new);
        }
        assertTrue(parameter == Consumer.class || parameter == BiConsumer.class, "no values of " + parameter);
        return List.of(parameter);
    }

    private static Object invoke(Method method, Object subject, List<Object> arguments) {
        List<Object> consumed = new ArrayList<>();
        Consumer<Object> element = consumed::add;
        BiConsumer<Object, Object> entry = (key, value) -> consumed.add(List.of(key, value));
        UnaryOperator<Object> real = each -> each == Consumer.class ? element : each == BiConsumer.class ? entry : each;
        try {
            Object result = method.invoke(subject, arguments.stream().map(real).toArray());
            return method.getReturnType() == void.class ? consumed : result;
        } catch (InvocationTargetException thrown) {
            throw (RuntimeException) thrown.getCause();
        } catch (IllegalAccessException impossible) {
            throw new LinkageError(method.toString(), impossible);
        }
    }
}
