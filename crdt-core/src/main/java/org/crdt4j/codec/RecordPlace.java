// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.codec.ClassHistory.Fate;
import org.crdt4j.codec.ClassHistory.Part;
import org.crdt4j.internal.CollectionConverter;
import org.jspecify.annotations.Nullable;

/** One position in the stored form of a record: an existing or a removed component. */
final class RecordPlace {

    private final Part part;
    private final int index;
    private final @Nullable Method accessor;
    private final Class<?> held;
    private volatile byte @Nullable [] standIn;

    private RecordPlace(Part part, int index, @Nullable Method accessor) {
        this.part = part;
        this.index = index;
        this.accessor = accessor;
        this.held = accessor == null ? Object.class : Boxes.of(accessor.getReturnType());
    }

    /** Returns the positions of a record, whose components have to match its history. */
    static List<RecordPlace> of(Class<?> type, RecordComponent[] components, ClassHistory history) {
        List<String> names =
                Arrays.stream(components).map(RecordComponent::getName).toList();
        if (components.length != history.present().size() || !names.containsAll(history.present())) {
            throw new IllegalArgumentException(type.getName() + " has the components " + names
                    + ", but its history leads to " + history + ": add what has changed to the end of the history");
        }
        List<RecordPlace> places = new ArrayList<>();
        for (Part part : history.parts()) {
            int index = part.fate() == Fate.PRESENT ? names.indexOf(part.name()) : -1;
            if (index >= 0) {
                checkDefault(type, components[index], part);
            }
            places.add(new RecordPlace(part, index, index < 0 ? null : components[index].getAccessor()));
        }
        return List.copyOf(places);
    }

    private static void checkDefault(Class<?> type, RecordComponent component, Part part) {
        Object absent = part.absent();
        boolean fits = absent == null
                ? !component.getType().isPrimitive()
                : Boxes.of(component.getType()).isInstance(absent);
        if (part.isAdded() && !fits) {
            throw new IllegalArgumentException("the default of " + type.getName() + "." + part.name() + " is " + absent
                    + ", which is no " + component.getType().getSimpleName());
        }
    }

    Part part() {
        return part;
    }

    String describe() {
        return accessor == null
                ? part.fate() == Fate.REMOVED ? "removed " + part.name() : "dropped " + part.name()
                : accessor.getReturnType().getSimpleName() + " " + part.name();
    }

    /** Returns whether older values lack this component. */
    boolean isAdded() {
        return part.isAdded();
    }

    /** Returns the value of this component in older values. */
    @Nullable
    Object absent() {
        return part.absent();
    }

    /** Refuses defaults that cannot be written. */
    void checkDefaults(ValueWriter writer) {
        writer.writeOwnPart(part.absent());
        writer.writeOwnPart(part.standIn());
    }

    /** Returns the value of a record at this position. */
    @Nullable
    Object valueOf(Object value) {
        if (accessor == null) {
            return part.standIn();
        }
        try {
            return accessor.invoke(value);
        } catch (InvocationTargetException thrown) {
            throw new IllegalArgumentException(
                    "an accessor of " + value.getClass().getName() + " has failed", thrown.getCause());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Stores a value among the constructor arguments. */
    void fill(@Nullable Object[] components, @Nullable Object value) {
        if (index >= 0) {
            components[index] = value;
        }
    }

    /** Reads the stored value; returns false if there is no component for it, so that it has to be kept. */
    boolean read(@Nullable Object[] components, ValueReader in) {
        if (index >= 0) {
            Object value = in.readOwnPart();
            components[index] = accessor == null || value == null || held.isInstance(value)
                    ? value
                    : CollectionConverter.to(accessor.getGenericReturnType(), held, value);
            return true;
        }
        int start = in.bytes().position();
        in.passPart();
        /* two keys that differ only in this component would become equal */
        return (part.fate() == Fate.DROPPED && !in.isExact()) || isStandIn(start, in);
    }

    private boolean isStandIn(int start, ValueReader in) {
        byte[] expected = standIn;
        if (expected == null) {
            expected = in.encode(part.standIn());
            standIn = expected;
        }
        return Arrays.equals(in.bytes().bytes(), start, in.bytes().position(), expected, 0, expected.length);
    }
}
