// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps the components of a record to the fields of a document. Immutable and thread-safe; each method returns another policy.
 *
 * <p>A component is stored in the field with its name. Its kind is set by {@link #field} or, failing that, by {@link MergeAs}. The default
 * kind is a set for a {@code Set}, a nested document for a record (or an {@code Optional} of one), and a register for everything else. In a
 * register, one of two concurrent changes is lost, so a {@code Map} or a {@code List} without a declared kind is named in the log once.
 *
 * <ul>
 * <li>{@code REGISTER}: any class that the codec knows, an enum, which is stored by name, or an {@code Optional} or a {@code List} of
 * these. Integer types are interchangeable as long as the value fits.
 * <li>{@code MULTI_VALUE}: a {@code Set} of the values; write a set with one value, or an empty set to remove the field.
 * <li>{@code COUNTER}: {@code int}, {@code long}, {@code Integer}, {@code Long} or {@code BigInteger}; writing adds the difference.
 * <li>{@code SET}: a {@code Set}; writing adds and removes the elements that differ.
 * <li>{@code LIST} and {@code MOVABLE_LIST}: a {@code List}; writing inserts and removes the elements that differ.
 * <li>{@code TEXT} and {@code RICH_TEXT}: a {@code String}; writing inserts and removes the characters that differ.
 * <li>{@code FLAG}: {@code boolean} or {@code Boolean}.
 * <li>{@code DOCUMENT}: a record, or an {@code Optional} of one; a record may contain itself through an {@code Optional}.
 * </ul>
 *
 * <p>A {@code Map} is merged by key if {@link #byKey} or {@link MergeByKey} says so.
 *
 * <p>The field of a component may be absent, for instance because a new version of the record has added the component. Then the component
 * is empty if it is an {@code Optional}, a set, a list, a map or a text, 0 if it is a counter, off if it is a flag, and a record with its
 * own defaults if it is a nested document. A register has the default set by {@link #orElse} or {@link OrElse}; without one, it is the zero
 * of its primitive class, or null. A default takes no space: writing it to an absent field writes nothing. A null represents an absent
 * field and removes the field, but only if null is the default; otherwise null is refused. An enum constant that this version does not have
 * stays in the document; the component is then read as if the field were absent, and such elements of a set, a list
 * or a map are left out, and kept when the others are written.
 *
 * <p>The record's module has to open its package to {@code org.crdt4j.core}: {@code opens com.example.profile to org.crdt4j.core;}. This is
 * not necessary if the application is on the class path. Only the components and the canonical constructor are used.
 *
 * @param <R> the record
 */
public final class Policy<R extends Record> {

    private static final ClassValue<Policy<?>> ANNOTATED = new ClassValue<>() {
        @Override
        protected Policy<?> computeValue(Class<?> type) {
            return new Policy<>(type.asSubclass(Record.class), Map.of(), Map.of(), Map.of());
        }
    };

    private final Class<R> type;
    /* a Kind or a MapKind */
    private final Map<String, Enum<?>> kinds;
    private final Map<String, Object> defaults;
    private final Map<String, Policy<?>> nested;
    private final Constructor<R> constructor;
    private final List<Component> components = new ArrayList<>();

    private Policy(
            Class<R> type, Map<String, Enum<?>> kinds, Map<String, Object> defaults, Map<String, Policy<?>> nested) {
        this.type = type;
        this.kinds = kinds;
        this.defaults = defaults;
        this.nested = nested;
        RecordComponent[] declared = type.getRecordComponents();
        this.constructor = open(type, declared);
        Set<String> unknown = new HashSet<>(kinds.keySet());
        unknown.addAll(defaults.keySet());
        unknown.addAll(nested.keySet());
        for (RecordComponent component : declared) {
            String name = component.getName();
            unknown.remove(name);
            components.add(new Component(component, kinds.get(name), defaults.get(name), nested.get(name)));
        }
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(type.getName() + " has no component " + unknown);
        }
    }

    private static <R> Constructor<R> open(Class<R> type, RecordComponent[] components) {
        try {
            Constructor<R> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            for (RecordComponent component : components) {
                component.getAccessor().setAccessible(true);
            }
            return constructor;
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            throw new IllegalArgumentException(
                    "cannot use " + type.getName() + ": its module has to open its package to org.crdt4j.core",
                    inaccessible);
        }
    }

    /**
     * Returns the policy defined by the annotations of a record.
     *
     * @param <R> the record
     * @throws IllegalArgumentException if the class of a component does not fit its kind, if a default does not fit its component, or if
     * the record's module does not open its package
     */
    @SuppressWarnings("unchecked")
    public static <R extends Record> Policy<R> of(Class<R> type) {
        return (Policy<R>) ANNOTATED.get(type);
    }

    @SuppressWarnings("unchecked")
    static <R extends Record> Policy<R> ofRecord(R record) {
        return (Policy<R>) of(record.getClass());
    }

    /**
     * Returns this policy with another kind for a component.
     *
     * @param component the name of the component
     * @throws IllegalArgumentException if there is no such component, or if its class does not fit the kind
     */
    public Policy<R> field(String component, Kind kind) {
        return new Policy<>(type, with(kinds, component, kind), defaults, nested);
    }

    /**
     * Returns this policy with a component that is a map {@linkplain MergeByKey merged by key}.
     *
     * @throws IllegalArgumentException if there is no such component, or if it is no map of such keys and values
     */
    public Policy<R> byKey(String component, MapKind kind) {
        return new Policy<>(type, with(kinds, component, kind), defaults, nested);
    }

    /**
     * Returns this policy with a default for a component.
     *
     * @param component the name of a component that is a register and not an {@code Optional}
     * @param value the value of the component while its field is absent
     * @throws IllegalArgumentException if there is no such component, or if the value does not fit its class
     */
    public Policy<R> orElse(String component, Object value) {
        return new Policy<>(type, kinds, with(defaults, component, value), nested);
    }

    /**
     * Returns this policy with a policy for a component that is a nested document, or a map of them.
     *
     * @param component the name of the component
     * @param policy maps the components of the nested record to fields
     * @throws IllegalArgumentException if there is no such component, or if it has another record class
     */
    public Policy<R> nested(String component, Policy<?> policy) {
        return new Policy<>(type, kinds, defaults, with(nested, component, policy));
    }

    private static <V> Map<String, V> with(Map<String, V> map, String key, V value) {
        Map<String, V> changed = new HashMap<>(map);
        changed.put(Objects.requireNonNull(key, "component"), Objects.requireNonNull(value, "value"));
        return Map.copyOf(changed);
    }

    Class<R> type() {
        return type;
    }

    /* without a document, returns the record for a document without fields */
    R read(@Nullable Document document, int depth) {
        if (depth > Document.MAX_DEPTH) {
            throw new IllegalArgumentException(type.getName() + " is nested deeper than " + Document.MAX_DEPTH
                    + ": make a record that contains itself Optional there");
        }
        @Nullable Object[] values = new @Nullable Object[components.size()];
        for (int index = 0; index < values.length; index++) {
            values[index] = components.get(index).read(document, depth);
        }
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException thrown) {
            throw new IllegalStateException(
                    "the constructor of " + type.getName() + " refuses what the document holds; declare defaults for"
                            + " absent fields, and let it accept what concurrent changes can lead to",
                    Objects.requireNonNullElse(thrown.getCause(), thrown));
        } catch (InstantiationException | IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    List<Runnable> edits(Document document, R before, R after) {
        List<Runnable> edits = new ArrayList<>();
        compare(document, List.of(), before, after, edits);
        return edits;
    }

    /* adds the edits that change `before` to `after` */
    void compare(Document root, List<String> at, Object before, Object after, List<Runnable> edits) {
        for (Component component : components) {
            component.compare(root, at, before, after, edits);
        }
    }

    @Override
    public String toString() {
        return "Policy of " + type.getName();
    }
}
