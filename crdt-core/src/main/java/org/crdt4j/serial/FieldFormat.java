// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.crdt4j.serial.instances.StoredFields;
import org.jspecify.annotations.Nullable;

/** Names the classes that Kryo can store field by field, as it did up to 0.5.0. Their fields are therefore a stored format. */
final class FieldFormat {

    private static final Set<String> CLASSES = Set.of(
            "org.crdt4j.causality.CausalContext",
            "org.crdt4j.causality.VersionVector",
            "org.crdt4j.counter.Rights",
            "org.crdt4j.counter.Tally",
            "org.crdt4j.op.Sums");

    /* The classes that are stored with the fields of another class. */
    private static final Map<String, String> STORED_FIELDS = Map.of(
            "org.crdt4j.counter.GrowOnlyCounter", "org.crdt4j.counter.CounterFields$GrowOnlyCounter",
            "org.crdt4j.counter.PnCounter", "org.crdt4j.counter.CounterFields$PnCounter",
            "org.crdt4j.counter.PnCounter$Tallies", "org.crdt4j.counter.CounterFields$Tallies");

    private FieldFormat() {}

    static boolean isKeptFor(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        boolean isRecord = parent != null && parent.getName().equals("java.lang.Record");
        return isRecord
                ? type.getName().startsWith("org.crdt4j.")
                : CLASSES.contains(type.getName()) || STORED_FIELDS.containsKey(type.getName());
    }

    /** Returns the class of the {@link StoredFields} of a class, or null if its own fields are stored. */
    static @Nullable Class<?> storedFieldsOf(Class<?> type) {
        String name = STORED_FIELDS.get(type.getName());
        try {
            return name == null ? null : Class.forName(name);
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(name + " is missing: keep that class when you shrink the jar", missing);
        }
    }

    static StoredFields blank(Class<?> storedFields) {
        return (StoredFields) create(storedFields, new Class<?>[0]);
    }

    static StoredFields filled(Class<?> storedFields, Object instance) {
        StoredFields fields = blank(storedFields);
        fields.takeFrom(instance);
        return fields;
    }

    static Object create(Class<?> type, Class<?>[] parameters, Object... arguments) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalArgumentException(
                    "the field format needs a constructor of " + type.getName() + " with the parameters "
                            + Arrays.toString(parameters),
                    failure);
        }
    }
}
