// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.crdt4j.codec.kryo.PlainObjects;
import org.crdt4j.internal.InstanceNotes;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.Shrinking;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.platform.VirtualMachine;
import org.jspecify.annotations.Nullable;

/**
 * A plain class, stored field by field with Kryo. {@code firstNames} are the fields in that order, as they were first named. An object of
 * Kotlin is read as its {@code onlyInstance}.
 */
record PlainClass(
        int id,
        Class<?> type,
        PlainObjects objects,
        List<String> firstNames,
        @Nullable Object onlyInstance) implements KnownClass {

    /* The objects that were decoded or accepted. A state that holds one stays writable, whatever its transient fields get later. */
    private static final InstanceNotes<Boolean> COMPLETE = new InstanceNotes<>();

    PlainClass(int id, Class<?> type, PlainObjects objects, List<String> firstNames) {
        this(id, type, objects, firstNames, RecordType.onlyInstanceOf(type));
    }

    static PlainClass of(Class<?> type, int id, @Nullable ClassHistory history) {
        if (VirtualMachine.isAndroid()) {
            Shrinking.checkRules(type);
        }
        if (RecordType.isDataClass(type)) {
            Logger.named(Codec.class.getName())
                    .log(
                            Level.WARNING,
                            "The data class " + type.getName()
                                    + " has a constructor without parameters, so register(Class, id)"
                                    + " stores it as a plain class, which a Java record cannot read and which cannot get new parameters."
                                    + " Use register<T>(id) of crdt-kotlin, or registerAsRecord, at all replicas");
        }
        if (history == null) {
            PlainObjects objects = PlainObjects.of(type, name -> name);
            if (VirtualMachine.isAndroid()) {
                throw withoutNames(type, id, objects.fieldNames());
            }
            return new PlainClass(id, type, objects, objects.fieldNames());
        }
        Map<String, String> firstNames = new HashMap<>();
        for (ClassHistory.Part part : history.parts()) {
            if (part.isAdded() || part.fate() != ClassHistory.Fate.PRESENT) {
                throw new IllegalArgumentException("the fields of the plain class " + type.getName()
                        + " can be renamed, but not added or removed: make it a record, or give it a codec of its own");
            }
            firstNames.put(part.name(), part.first());
        }
        PlainObjects objects = PlainObjects.of(type, name -> firstNames.getOrDefault(name, name));
        if (!firstNames.keySet().equals(Set.copyOf(objects.fieldNames()))) {
            throw new IllegalArgumentException(
                    type.getName() + " has the fields " + objects.fieldNames() + ", but its history leads to " + history
                            + ": add what was renamed to the end of the history. " + Shrinking.REMEDY);
        }
        return new PlainClass(
                id,
                type,
                objects,
                objects.fieldNames().stream().map(firstNames::get).toList());
    }

    static void copyNote(Object original, Object copy) {
        COMPLETE.copy(original, copy);
    }

    /** Returns whether a data class is a plain class by its registration, as it has been since 0.1.0. */
    static boolean takes(Class<?> dataClass, @Nullable ClassHistory history) {
        return Arrays.stream(dataClass.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0)
                && (history == null || history.present().stream().allMatch(name -> name.contains(".")));
    }

    /** Returns the form in which a data class was stored as a plain class; null if it had none, or if it has changed since. */
    static @Nullable PlainClass formerly(Class<?> dataClass, int id, ClassHistory history) {
        if (!takes(dataClass, null)) {
            return null;
        }
        String prefix = dataClass.getSimpleName() + ".";
        Map<String, String> firstNames = new HashMap<>();
        for (ClassHistory.Part part : history.parts()) {
            if (part.isAdded() || part.fate() != ClassHistory.Fate.PRESENT) {
                return null;
            }
            firstNames.put(prefix + part.name(), prefix + part.first());
        }
        PlainObjects objects;
        try {
            objects = PlainObjects.of(dataClass, name -> firstNames.getOrDefault(name, name));
        } catch (IllegalArgumentException neverPlain) {
            return null;
        }
        /* a property in the body was stored, and would be lost when the value is written again */
        boolean hasOnlyComponents = firstNames.keySet().equals(Set.copyOf(objects.fieldNames()));
        return hasOnlyComponents ? new PlainClass(id, dataClass, objects, objects.fieldNames()) : null;
    }

    /* A plain class does not show whether R8 has renamed or removed fields, so only their names in the source can prove that it has not. A
     * debug build is refused too, since it is the one that developers try. */
    private static IllegalArgumentException withoutNames(Class<?> type, int id, List<String> fields) {
        return new IllegalArgumentException("on Android, the plain class " + type.getName()
                + " needs the names of its fields as they are in the source, because R8 may rename or remove them: register("
                + type.getSimpleName() + ".class, " + id + ", ClassHistory.start("
                + fields.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", "))
                + ")). Or make it a record. " + Shrinking.REMEDY);
    }

    @Override
    public int tag() {
        return Tag.OBJECT;
    }

    @Override
    public String describe() {
        return "class " + type.getSimpleName() + "(" + objects.describe() + ")";
    }

    @Override
    public Optional<ClassLayout> layout() {
        return Optional.of(new ClassLayout(id, type.getSimpleName(), false, firstNames, objects.fieldNames(), true));
    }

    @Override
    public void write(Object value, ValueWriter out) {
        out.bytes().writeCounted(objects.write(value, out::encodeOwnPart));
        if (objects.mayWriteMoreThanItsFields() && COMPLETE.of(value) == null) {
            objects.checkFieldsAreAll(value);
            COMPLETE.keep(value, true);
        }
    }

    @Override
    public List<String> problemsOf(Object value, Predicate<Class<?>> isRegistered) {
        return objects.problemsOf(value, isRegistered);
    }

    @Override
    public Object read(ValueReader in) {
        ByteReader bytes = in.bytes();
        int length = bytes.readLength();
        int start = bytes.position();
        Object object = objects.read(bytes.bytes(), start, start + length, in::readOwnPartWithin);
        bytes.seek(start + length);
        if (onlyInstance != null) {
            return onlyInstance;
        }
        if (objects.mayWriteMoreThanItsFields()) {
            COMPLETE.keep(object, true);
        }
        return object;
    }
}
