// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.crdt4j.codec.ClassHistory.Fate;
import org.crdt4j.codec.ClassHistory.Part;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.CollectionConverter;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.Conversion;
import org.crdt4j.internal.Conversions;
import org.crdt4j.internal.InlineClasses;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.StorableTypes;
import org.crdt4j.platform.ArrayComparison;
import org.jspecify.annotations.Nullable;

/** One position in the stored form of a record: an existing or a removed component. */
final class RecordPlace {

    /**
     * A component that was read in another form than this replica writes, such as a duration of release 0.4.0. It is passed on in that
     * form, since its writer may know no other.
     */
    record OtherForm(RecordPlace place, Object shown, Object stored) {}

    private final Part part;
    private final int index;
    private final @Nullable RecordPart component;
    private final CollectionConverter collections;
    private final @Nullable Conversion conversion;
    private final @Nullable Object absent;
    private volatile byte @Nullable [] standIn;

    private RecordPlace(Part part, int index, @Nullable RecordPart component) {
        this.part = part;
        this.index = index;
        this.component = component;
        this.collections = CollectionConverter.of(component == null ? Object.class : component.genericType());
        this.conversion = component == null ? null : Conversions.of(component.genericType());
        this.absent = absentIn(part, component);
    }

    /* The default of a value class may be given as an instance of it, or as what that wraps. */
    private static @Nullable Object absentIn(Part part, @Nullable RecordPart component) {
        Object given = part.absent();
        return given == null || component == null || component.inline() == null
                ? given
                : InlineClasses.unwrapped(given);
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
        Object absent = absentIn(part, component);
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
        return absent;
    }

    /** Refuses defaults that cannot be written. */
    void checkDefaults(ValueWriter writer) {
        writeAbsent(writer);
        writer.writeOwnPart(part.standIn());
    }

    /** Returns the value of a record at this position. */
    @Nullable
    Object valueOf(Object value) {
        return component == null ? part.standIn() : component.valueIn(value);
    }

    /** Writes the value of this component in older values. */
    void writeAbsent(ValueWriter out) {
        out.writeOwnPart(stored(absent, out.classes()));
    }

    /** Writes the value of a record at this position. */
    void write(Object record, ValueWriter out) {
        Object value = valueOf(record);
        List<OtherForm> others =
                conversion == null ? null : out.classes().otherForms().of(record);
        for (OtherForm other : others == null ? List.<OtherForm>of() : others) {
            if (equals(other.place) && Contents.areSame(value, other.shown)) { // a var may have been assigned since
                out.writeOwnPart(other.stored);
                return;
            }
        }
        try {
            out.writeOwnPart(stored(value, out.classes()));
        } catch (IllegalArgumentException refusal) {
            throw StorableTypes.refusal(toString(), refusal);
        }
    }

    /** Returns whether this component may hold a collection that cannot be read again. */
    boolean hasSpecificCollections() {
        return collections.isNeeded();
    }

    /** Returns why a collection in this component of a record could not be read again, or null. */
    @Nullable
    String problemOf(Object record, Predicate<Class<?>> isRegistered) {
        String problem = collections.problemOf(valueOf(record), isRegistered);
        return problem == null ? null : problem + " (in " + this + ")";
    }

    private @Nullable Object stored(@Nullable Object value, ValueClasses classes) {
        return conversion == null || value == null
                ? value
                : conversion.stored(value, classes.declaredChanges().registrations());
    }

    /** Replaces the stored form of this component among the constructor arguments by its value, and notes an unusual form. */
    void convert(@Nullable Object[] components, ValueReader in, List<OtherForm> otherForms) {
        Object stored = conversion == null ? null : components[index];
        if (conversion == null || stored == null) {
            return;
        }
        try {
            Object shown = collections.convert(
                    conversion.shown(stored, in.classes().declaredChanges().registrations()));
            components[index] = shown;
            if (!Contents.areExactlySame(stored, stored(shown, in.classes()))) {
                otherForms.add(new OtherForm(this, shown, stored));
            }
        } catch (Conversion.Unknown unknown) {
            throw in.ofLaterVersion(
                    new IncompatibleTypeException(this + " holds " + unknown.getMessage() + ": update this node"));
        } catch (Conversion.Invalid invalid) {
            throw new IncompatibleTypeException(
                    this + " holds a value that a constructor refuses here",
                    Objects.requireNonNullElse(invalid.getCause(), invalid));
        }
    }

    boolean isConverted() {
        return conversion != null;
    }

    @Override
    public String toString() {
        return component == null ? describe() : component.owner().getName() + "." + part.name();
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
            components[index] = value == null || conversion != null ? value : collections.convert(value);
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

    /** Boxes primitive types. */
    private static final class Boxes {

        private Boxes() {}

        /** Returns the class of the objects that hold values of a type. */
        static Class<?> of(Class<?> type) {
            return MethodType.methodType(type).wrap().returnType();
        }
    }
}
