// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.house.Scale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Deltas and states are immutable, so threads share them without a lock. Reading or joining one must not modify it, except a field that was
 * null, for a value created on demand, or a transient one, for a hint that may come from any thread.
 */
class SharedStatesTest {

    private static final int STEPS = 60;

    static List<TypeCase<?, ?>> types() {
        return TypeCase.all();
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends Crdt<D, ?>, D extends Delta<D>> void joiningAState_writesNothingIntoIt(TypeCase<T, D> type)
            throws IllegalAccessException {
        for (int seed = 0; seed < Scale.of(1, 5); seed++) {
            TypeCase.History<T, D> history = type.history(new Random(seed), STEPS);
            List<D> shared = new ArrayList<>(history.deltas());
            history.objects().forEach(object -> shared.add(object.state()));
            Map<Object, List<@Nullable Object>> before = contents(shared);
            TypeCase.History<T, D> others = type.history(new Random(seed + 1000), STEPS);
            T empty = type.create(5);
            for (D state : shared) {
                empty.join(state);
                others.objects().get(0).join(state);
                others.objects().get(1).observe(change -> {});
                others.objects().get(1).join(state);
                state.join(shared.get(0));
                shared.get(0).join(state);
                assertEquals(state, state.join(state));
                assertFalse(state.toString().isEmpty());
            }
            assertUnchanged(before, "seed " + seed);
        }
    }

    private static void assertUnchanged(Map<Object, List<@Nullable Object>> before, String seed)
            throws IllegalAccessException {
        for (Map.Entry<Object, List<@Nullable Object>> entry : before.entrySet()) {
            List<@Nullable Object> now = contents(entry.getKey());
            for (int index = 0; index < now.size(); index++) {
                Object then = entry.getValue().get(index);
                boolean same = then == null || then == now.get(index) || isEqualNumber(then, now.get(index));
                String type = entry.getKey().getClass().getName();
                assertEquals(true, same, () -> "something wrote into a " + type + " that threads share, " + seed);
            }
        }
    }

    private static boolean isEqualNumber(Object then, @Nullable Object now) {
        return (then instanceof Number || then instanceof Boolean || then instanceof Character) && then.equals(now);
    }

    /* returns the content of each of our objects and arrays that can be reached */
    private static Map<Object, List<@Nullable Object>> contents(List<?> roots) throws IllegalAccessException {
        IdentityHashMap<Object, List<@Nullable Object>> found = new IdentityHashMap<>();
        Deque<Object> waiting = new ArrayDeque<>(roots);
        while (!waiting.isEmpty()) {
            Object next = waiting.remove();
            if (next instanceof Collection<?> collection) {
                collection.stream().filter(each -> each != null).forEach(waiting::add);
            } else if (next instanceof Map<?, ?> map) {
                waiting.addAll(map.keySet());
                waiting.addAll(map.values());
            } else if (isOurs(next.getClass()) && !found.containsKey(next)) {
                List<@Nullable Object> inside = contents(next);
                found.put(next, inside);
                inside.stream().filter(each -> each != null).forEach(waiting::add);
            }
        }
        return found;
    }

    private static boolean isOurs(Class<?> type) {
        return type.isArray() || type.getName().startsWith("org.crdt4j.");
    }

    private static List<@Nullable Object> contents(Object object) throws IllegalAccessException {
        List<@Nullable Object> inside = new ArrayList<>();
        if (object.getClass().isArray()) {
            for (int index = 0; index < Array.getLength(object); index++) {
                inside.add(Array.get(object, index));
            }
            return inside;
        }
        for (Class<?> type = object.getClass(); isOurs(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
                    field.setAccessible(true);
                    inside.add(field.get(object));
                }
            }
        }
        return inside;
    }
}
