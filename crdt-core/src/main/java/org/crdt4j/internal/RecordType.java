// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.crdt4j.platform.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * The components and the constructor of a class that is stored as a record: a Java record, also after Android's D8 has rewritten it, or a
 * Kotlin data class. The codec and documents know these classes only through this description. Immutable and thread-safe.
 */
public final class RecordType {

    private static final PerClass<Optional<KotlinMetadata>> METADATA = new PerClass<>() {
        @Override
        protected Optional<KotlinMetadata> computeValue(Class<?> type) {
            return KotlinMetadata.of(type);
        }
    };

    private static final PerClass<RecordType> DESCRIPTIONS = new PerClass<>() {
        @Override
        protected RecordType computeValue(Class<?> type) {
            return describe(type);
        }
    };

    private final Class<?> type;
    private final List<RecordPart> parts;
    private final Constructor<?> constructor;
    private final @Nullable Constructor<?> withDefaults;
    private final @Nullable Field instance;
    private final boolean isDataClass;
    private final boolean convertsArguments;

    /**
     * Creates a description, and makes the members accessible.
     *
     * @param withDefaults Kotlin's constructor that takes masks of the parameters to be replaced by their defaults
     */
    RecordType(Class<?> type, List<RecordPart> parts, @Nullable Constructor<?> withDefaults) {
        this(type, parts, withDefaults, null);
    }

    private RecordType(
            Class<?> type, List<RecordPart> parts, @Nullable Constructor<?> withDefaults, @Nullable Field instance) {
        this.type = type;
        this.parts = List.copyOf(parts);
        this.withDefaults = withDefaults;
        this.instance = instance;
        isDataClass = !isRecord(type);
        convertsArguments = isDataClass || parts.stream().anyMatch(part -> part.inline() != null);
        try {
            constructor = type.getDeclaredConstructor(
                    parts.stream().map(RecordPart::parameterType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException removed) {
            throw Shrinking.refusal(type, "its constructor is missing");
        }
        open(type, withDefaults == null ? List.of(constructor) : List.of(constructor, withDefaults));
        open(type, instance == null ? List.of() : List.of(instance));
        open(type, parts.stream().map(part -> (AccessibleObject) part.source()).toList());
    }

    /** Describes an object of Kotlin as a record without components, whose only instance is in a static field. */
    static RecordType ofObject(Class<?> type, Field instance) {
        return new RecordType(type, List.of(), null, instance);
    }

    /** Makes members of a class accessible. */
    static void open(Class<?> type, List<? extends AccessibleObject> members) {
        try {
            members.forEach(member -> member.setAccessible(true));
        } catch (RuntimeException inaccessible) {
            throw new IllegalArgumentException(
                    "cannot use " + type.getName() + ": its module has to open its package to org.crdt4j.core",
                    inaccessible);
        }
    }

    /** Returns whether a class is a Java record, or a Kotlin class with {@code JvmRecord}. */
    public static boolean isRecord(Class<?> type) {
        return type.getSuperclass() == Record.class; // D8 replaces Record here as it does in the record
    }

    /** Returns whether a class is a Kotlin data class without {@code JvmRecord}. */
    public static boolean isDataClass(Class<?> type) {
        return !isRecord(type)
                && !type.getName().startsWith("java.")
                && METADATA.get(type).filter(metadata -> !metadata.isObject()).isPresent();
    }

    /** Returns whether a class is a record or a data class. */
    public static boolean describes(Class<?> type) {
        return isRecord(type) || isDataClass(type);
    }

    /** Returns whether a class is a record, a data class or an object of Kotlin. */
    public static boolean describesWithObjects(Class<?> type) {
        return isRecord(type)
                || (!type.getName().startsWith("java.") && METADATA.get(type).isPresent());
    }

    /** Returns the only instance of a class that Kotlin declares with {@code object}, and null for any other class. */
    public static @Nullable Object onlyInstanceOf(Class<?> type) {
        if (describes(type) || !describesWithObjects(type)) {
            return null;
        }
        try {
            return of(type).construct(new Object[0]);
        } catch (InvocationTargetException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * Describes a class. That may also be an object of Kotlin.
     *
     * @throws IllegalArgumentException if it is neither a record nor a data class, if it is not accessible, or if a shrinker has changed it
     */
    public static RecordType of(Class<?> type) {
        return DESCRIPTIONS.get(type);
    }

    private static RecordType describe(Class<?> type) {
        if (isRecord(type)) {
            return JavaRecords.describe(type);
        }
        if (SealedTypes.isSealed(type)) {
            throw new IllegalArgumentException(
                    type.getName() + " is a sealed type, and not a record. For a document, make it a component"
                            + " of a record; it needs no registration there. To use it as a value, register each case");
        }
        return DataClasses.describe(
                type,
                METADATA.get(type)
                        .orElseThrow(() -> new IllegalArgumentException(type.getName()
                                + " is neither a record nor a Kotlin data class. A sealed type or a value class needs no registration as a component."
                                + " To use a sealed type as a value, register each case. For other classes, register a custom codec. "
                                + Shrinking.REMEDY)));
    }

    /** Returns the components, in the order of the constructor's parameters. */
    public List<RecordPart> parts() {
        return parts;
    }

    /** Returns the names of the components, in the order of the constructor's parameters. */
    public List<String> names() {
        return parts.stream().map(RecordPart::name).toList();
    }

    /** Returns whether the class is a Kotlin data class without {@code JvmRecord}. */
    public boolean isDataClass() {
        return isDataClass;
    }

    /**
     * Creates an instance.
     *
     * @throws InvocationTargetException if the constructor or a value class refuses the values, or if a null is given for a type that excludes it
     * @throws IllegalArgumentException if the values have other classes than the components
     */
    public Object construct(@Nullable Object[] values) throws InvocationTargetException {
        if (!convertsArguments) {
            return call(constructor, values);
        }
        BitSet none = new BitSet(0);
        checkNulls(values, none);
        return call(constructor, argumentsOf(values, values.length, none));
    }

    /** Like {@link #construct(Object[])}, but the components at some positions get {@linkplain RecordPart#hasDefault their defaults}. */
    public Object construct(List<?> components, BitSet defaults) throws InvocationTargetException {
        @Nullable Object[] values = components.toArray();
        if (withDefaults == null || defaults.isEmpty()) {
            return construct(values);
        }
        checkNulls(values, defaults);
        @Nullable Object[] arguments = argumentsOf(values, withDefaults.getParameterCount(), defaults);
        int[] masks = new int[arguments.length - values.length - 1];
        defaults.stream().forEach(index -> masks[index / Integer.SIZE] |= 1 << (index % Integer.SIZE));
        for (int mask = 0; mask < masks.length; mask++) {
            arguments[values.length + mask] = masks[mask];
        }
        return call(withDefaults, arguments);
    }

    /**
     * Returns the default of a component, given the other components of an instance.
     *
     * @throws InvocationTargetException if the constructor refuses the default beside those
     */
    public @Nullable Object defaultOf(RecordPart part, Object instance) throws InvocationTargetException {
        BitSet position = new BitSet();
        position.set(parts.indexOf(part));
        List<@Nullable Object> values = new ArrayList<>();
        parts.forEach(each -> values.add(each.valueIn(instance)));
        return part.valueIn(construct(values, position));
    }

    /* The argument in the place of a default is not used, so no value class checks it. */
    private @Nullable Object[] argumentsOf(@Nullable Object[] values, int length, BitSet defaults)
            throws InvocationTargetException {
        @Nullable Object[] arguments = new @Nullable Object[length];
        try {
            for (int index = 0; index < values.length; index++) {
                RecordPart part = parts.get(index);
                arguments[index] =
                        defaults.get(index) ? Wrappers.zeroOf(part.parameterType()) : part.argumentOf(values[index]);
            }
        } catch (Conversion.Invalid refusal) {
            throw new InvocationTargetException(refusal.getCause());
        }
        return arguments;
    }

    /* Kotlin's own checks are missing in private constructors, and R8 may remove them. */
    private void checkNulls(@Nullable Object[] values, BitSet defaults) throws InvocationTargetException {
        for (int index = 0; index < values.length; index++) {
            if (values[index] == null && parts.get(index).excludesNull() && !defaults.get(index)) {
                throw new InvocationTargetException(new NullPointerException(
                        type.getName() + "." + parts.get(index).name() + " is not nullable"));
            }
        }
    }

    private Object call(Constructor<?> chosen, @Nullable Object[] arguments) throws InvocationTargetException {
        try {
            return instance != null ? instance.get(null) : chosen.newInstance(arguments);
        } catch (InstantiationException | IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
