// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.System.Logger.Level;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A component of a record as a field of a document: its kind, its default, and the checks that its class fits them. */
final class Component {

    private static final System.Logger LOG = System.getLogger(Policy.class.getName());

    /* the components of each record that have been named in the log */
    private static final ClassValue<Set<String>> LOGGED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private final String name;
    private final Kind kind;
    private final Method accessor;
    private final boolean optional;
    private final FieldForm field;
    private final @Nullable Object orElse;

    /* a map or a list that is a register only because no kind was declared */
    private final boolean isUndeclaredCollection;

    /** Creates a component. What a policy gives, a kind or the kind of a map, takes precedence over the annotations. */
    Component(RecordComponent component, @Nullable Enum<?> given, @Nullable Object orElse, @Nullable Policy<?> nested) {
        name = component.getName();
        accessor = component.getAccessor();
        Class<?> type = component.getType();
        optional = type == Optional.class;
        Type whole = component.getGenericType();
        Type content = optional ? ValueForm.argument(whole, 0) : whole;
        Enum<?> declared = given != null ? given : annotated(component);
        isUndeclaredCollection = declared == null && (type == Map.class || type == List.class);
        if (declared instanceof MapKind values) {
            field = mapOf(component, values, whole, nested);
        } else {
            Kind chosen = declared != null
                    ? (Kind) declared
                    : type == Set.class ? Kind.SET : singleKindOf(ValueForm.rawClass(content));
            field = formOf(
                    component, chosen, chosen == Kind.REGISTER || chosen == Kind.DOCUMENT ? content : whole, nested);
        }
        kind = field.kind();
        this.orElse = orElse(component, orElse);
    }

    private static <A extends Annotation> @Nullable A annotation(RecordComponent component, Class<A> type) {
        A found = component.getAnnotation(type);
        try {
            return found != null
                    ? found
                    : component
                            .getDeclaringRecord()
                            .getDeclaredField(component.getName())
                            .getAnnotation(type);
        } catch (NoSuchFieldException renamed) {
            return null;
        }
    }

    private static @Nullable Enum<?> annotated(RecordComponent component) {
        MergeAs as = annotation(component, MergeAs.class);
        MergeByKey byKey = annotation(component, MergeByKey.class);
        if (byKey == null) {
            return as == null ? null : as.value();
        }
        check(component, byKey.value(), as == null, "without @MergeAs");
        return byKey.value();
    }

    private static Kind singleKindOf(Class<?> type) {
        return type.isRecord() ? Kind.DOCUMENT : Kind.REGISTER;
    }

    private static FieldForm formOf(RecordComponent component, Kind kind, Type content, @Nullable Policy<?> nested) {
        ValueForm form = ValueForm.of(content);
        Class<?> type = form.type();
        switch (kind) {
            case SET, MULTI_VALUE, LIST, MOVABLE_LIST -> {
                Class<?> wanted = kind == Kind.SET || kind == Kind.MULTI_VALUE ? Set.class : List.class;
                check(component, kind, type == wanted, "a " + wanted.getSimpleName());
                return new FieldForm(kind, Objects.requireNonNull(form.element()), null, null);
            }
            case COUNTER -> check(component, kind, isCountable(type), "an int, a long or a BigInteger");
            case TEXT, RICH_TEXT -> check(component, kind, type == String.class, "a String");
            case FLAG -> check(component, kind, type == Boolean.class, "a boolean");
            case DOCUMENT ->
                check(
                        component,
                        kind,
                        type.isRecord() && (nested == null || nested.type() == type),
                        nested == null ? "a record" : nested.type().getName());
            case REGISTER -> {}
        }
        return new FieldForm(kind, form, nested, null);
    }

    private static FieldForm mapOf(RecordComponent component, MapKind kind, Type map, @Nullable Policy<?> nested) {
        check(component, kind, ValueForm.rawClass(map) == Map.class, "a Map");
        KeyForm keys = new KeyForm(ValueForm.of(ValueForm.argument(map, 0)));
        check(component, kind, keys.isSupported(), KeyForm.SUPPORTED);
        Type value = ValueForm.argument(map, 1);
        Class<?> type = ValueForm.rawClass(value);
        check(component, kind, type != Optional.class, "a Map whose values are no Optionals");
        FieldForm values;
        if (kind != MapKind.VALUES) {
            check(component, kind, isCountable(type), "a Map whose values are Integers, Longs or BigIntegers");
            values = formOf(component, Kind.COUNTER, value, null);
        } else if (type == Map.class) {
            values = mapOf(component, kind, value, nested);
        } else {
            values = formOf(component, type == Set.class ? Kind.SET : singleKindOf(type), value, nested);
        }
        return new FieldForm(
                Kind.DOCUMENT, ValueForm.of(map), null, new MapForm(keys, values, kind == MapKind.QUANTITIES));
    }

    private static boolean isCountable(Class<?> type) {
        return type == Integer.class || type == Long.class || type == BigInteger.class;
    }

    private static void check(RecordComponent component, Enum<?> kind, boolean fits, String wanted) {
        if (!fits) {
            throw new IllegalArgumentException(component.getDeclaringRecord().getName() + "." + component.getName()
                    + " has to be " + wanted + " to be merged as " + kind);
        }
    }

    private @Nullable Object orElse(RecordComponent component, @Nullable Object stated) {
        OrElse annotation = annotation(component, OrElse.class);
        if (stated == null && annotation == null) {
            return undeclared(component);
        }
        boolean fits = kind == Kind.REGISTER
                && !optional
                && (stated == null || field.form().type().isInstance(stated));
        if (!fits) {
            throw new IllegalArgumentException(component.getDeclaringRecord().getName() + "." + name
                    + " cannot have this default: only a register that is not Optional has one, of its own class");
        }
        return stated != null || annotation == null ? stated : field.form().parsed(annotation.value());
    }

    private @Nullable Object undeclared(RecordComponent component) {
        if (optional) {
            return Optional.empty();
        }
        if (component.getType() == Set.class) {
            return Set.of();
        }
        if (kind == Kind.TEXT || kind == Kind.RICH_TEXT) {
            return "";
        }
        if (component.getType() == List.class) {
            return List.of();
        }
        if (component.getType() == Map.class) {
            return Map.of();
        }
        boolean isZero = component.getType().isPrimitive() || kind == Kind.COUNTER || kind == Kind.FLAG;
        return isZero ? field.form().zero() : null;
    }

    @Nullable
    Object read(@Nullable Document document, int depth) {
        Optional<Object> found = document == null ? Optional.empty() : field.read(document, List.of(name), depth);
        if (found.isPresent()) {
            return optional ? found : found.get();
        }
        return kind == Kind.DOCUMENT && field.entries() == null && !optional
                ? field.nested().read(null, depth + 1)
                : orElse;
    }

    private @Nullable Object get(Object record) {
        try {
            return accessor.invoke(record);
        } catch (InvocationTargetException thrown) {
            throw new IllegalArgumentException("the accessor of " + name + " has failed", thrown.getCause());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    void compare(Document root, List<String> at, Object recordBefore, Object recordAfter, List<Runnable> edits) {
        Object before = get(recordBefore);
        Object after = get(recordAfter);
        Place place = root.at(Stream.concat(at.stream(), Stream.of(name)).toArray(String[]::new));
        if (after == null && (kind != Kind.REGISTER || orElse != null)) {
            throw new IllegalArgumentException(
                    place + " is null: it has a default other than null; make it Optional if it may be absent");
        }
        if (isUndeclaredCollection && LOGGED.get(accessor.getDeclaringClass()).add(name)) {
            LOG.log(Level.WARNING, adviceOnKind());
        }
        field.compare(place, content(before), content(after), edits);
    }

    private @Nullable Object content(@Nullable Object value) {
        return optional && value != null ? ((Optional<?>) value).orElse(null) : value;
    }

    private String adviceOnKind() {
        String merging = accessor.getReturnType() == Map.class
                ? "@MergeByKey to merge its entries"
                : "@MergeAs(Kind.LIST) or Kind.MOVABLE_LIST to merge its items";
        return accessor.getDeclaringClass().getName() + "." + name
                + " is one register, so of two concurrent changes one is lost: declare " + merging
                + " (what is stored as a register is then not read), or @MergeAs(Kind.REGISTER) if that is intended";
    }
}
