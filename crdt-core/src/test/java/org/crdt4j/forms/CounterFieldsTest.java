// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.junit.jupiter.api.Test;

/** Gson writes a counter field by field, and refuses it if a field has a class of the JDK that it has to open. */
class CounterFieldsTest {

    @Test
    void counters_reachNoExceptionClass() {
        Set<Class<?>> reached = new HashSet<>();
        collect(PnCounter.class, reached);
        collect(GrowOnlyCounter.class, reached);
        assertEquals(
                List.of(),
                reached.stream().filter(Throwable.class::isAssignableFrom).toList());
    }

    private static void collect(Class<?> type, Set<Class<?>> reached) {
        if (reached.add(type) && !type.isInterface() && type.getName().startsWith("org.crdt4j.")) {
            collect(type.getSuperclass(), reached);
            for (Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    collect(field.getType(), reached);
                }
            }
        }
    }
}
