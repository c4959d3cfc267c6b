// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.codec.ClassHistory.Fate;
import org.crdt4j.codec.ClassHistory.Part;
import org.crdt4j.internal.CollectionConverter;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.platform.ArrayComparison;
import org.jspecify.annotations.Nullable;

/** One position in the stored form of a record: an existing or a removed component. */
final class RecordPlace {

    private final Part part;
    private final int index;
    private final @Nullable RecordPart component;
    private final Class<?> held;
    private volatile byte @Nullable [] standIn;

    private RecordPlace(Part part, int index, @Nullable RecordPart component) {
        this.part = part;
        this.index = index;
        this.component = component;
        this.held = component == null ? Object.class : Boxes.of(component.type());
    }

    /** Returns the positions of a record, whose components have to match its history. */
    static List<RecordPlace> of(Class<?> type, RecordType description, ClassHistory history) {
        List<String> names = description.names();
        if (names.size() != history.present().size() || !names.containsAll(history.present())) {
            throw new IllegalArgumentException(type.getName() + " has the components " + names
                    + ", but its history leads to " + history + ": add what has changed to the end of the history");
        }
        List<RecordPlace> places = new ArrayList<>();
        for (Part part : history.parts()) {
            int index = part.fate() == Fate.PRESENT ? names.indexOf(part.name()) : -1;
            if (index >= 0) {
                checkDefault(type, description.parts().get(index), part);
            }
            places.add(new RecordPlace(
                    part, index, index < 0 ? null : description.parts().get(index)));
        }
        return List.copyOf(places);
    }

    private static void checkDefault(Class<?> type, RecordPart component, Part part) {
        Object absent = part.absent();
        boolean fits = absent == null
                ? !component.excludesNull()
                : Boxes.of(component.type()).isInstance(absent);
        if (part.isAdded() && !fits) {
            throw new IllegalArgumentException("the default of " + type.getName() + "." + part.name() + " is " + absent
                    + ", which is no " + component.type().getSimpleName());
        }
    }

    Part part() {
        return part;
    }

    String describe() {
        return component == null
                ? part.fate() == Fate.REMOVED ? "removed " + part.name() : "dropped " + part.name()
                : component.type().getSimpleName() + " " + part.name();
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
        return component == null ? part.standIn() : component.valueIn(value);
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
            components[index] = component == null || value == null || held.isInstance(value)
                    ? value
                    : CollectionConverter.to(component.genericType(), held, value);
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
        return ArrayComparison.equals(in.bytes().bytes(), start, in.bytes().position(), expected, 0, expected.length);
    }
}
