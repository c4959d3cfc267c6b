// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.System.Logger.Level;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.crdt.DeclaredChanges;
import org.crdt4j.error.IncompatibleTypeException;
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
    private final RecordHistory.Entry history;
    private final DeclaredChanges changes;

    /* the default of the history, if it applies and differs from orElse */
    private final @Nullable Object whereAbsent;

    /* a map or a list that is a register only because no kind was declared */
    private final boolean isUndeclaredCollection;

    /** Creates a component. What a policy gives, a kind or the kind of a map, takes precedence over the annotations. */
    Component(
            RecordComponent component,
            @Nullable Enum<?> given,
            @Nullable Object orElse,
            @Nullable Policy<?> nested,
            RecordHistory.Entry history,
            DeclaredChanges changes) {
        this.history = history;
        this.changes = changes;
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
        boolean hasOwnDefault = orElse != null || annotation(component, OrElse.class) != null;
        whereAbsent = hasOwnDefault ? null : usable(history.whereAbsent());
    }

    /* If a counter, a list or a text started with content, two replicas could both write that content, and it would be there twice. */
    private @Nullable Object usable(@Nullable Object declared) {
        if (declared == null || declared.equals(orElse)) {
            return null;
        }
        if (kind == Kind.FLAG || canInitialize(declared)) {
            return declared;
        }
        if (LOGGED.get(accessor.getDeclaringClass()).add("default of " + name)) {
            LOG.log(
                    Level.WARNING,
                    accessor.getDeclaringClass().getName() + "." + name
                            + " starts empty in a document, and not with the default " + declared
                            + " of its ClassHistory: only registers, flags and records of registers have a default there");
        }
        return null;
    }

    String name() {
        return name;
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

    static Kind singleKindOf(Class<?> type) {
        return type.isRecord() ? Kind.DOCUMENT : Kind.REGISTER;
    }

    private FieldForm formOf(RecordComponent component, Kind kind, Type content, @Nullable Policy<?> nested) {
        ValueForm form = ValueForm.of(content, changes);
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

    private FieldForm mapOf(RecordComponent component, MapKind kind, Type map, @Nullable Policy<?> nested) {
        check(component, kind, ValueForm.rawClass(map) == Map.class, "a Map");
        KeyForm keys = new KeyForm(ValueForm.of(ValueForm.argument(map, 0), changes));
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
                Kind.DOCUMENT, ValueForm.of(map, changes), null, new MapForm(keys, values, kind == MapKind.QUANTITIES));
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

    /** Returns the value of this component, which may be {@link Refused}. */
    @Nullable
    Object read(List<Document> documents, boolean usesLatestNames, int depth) {
        Optional<Object> found = field.read(documents, namesIn(documents, usesLatestNames, depth), depth);
        if (found.isPresent()) {
            Object value = found.get();
            if (kind == Kind.REGISTER && field.isNull(value)) {
                return accessor.getReturnType().isPrimitive() || optional ? orElse : null;
            }
            return optional && !(value instanceof Refused) ? found : value;
        }
        if (whereAbsent != null) {
            return whereAbsent;
        }
        return isRecord() && !optional ? field.nested().absent(depth + 1) : orElse;
    }

    private boolean isRecord() {
        return kind == Kind.DOCUMENT && field.form().type().isRecord();
    }

    /** Returns whether this component is null or zero only because it has neither a field nor a declared default. */
    boolean lacksValue(List<Document> documents, boolean usesLatestNames) {
        return kind == Kind.REGISTER
                && whereAbsent == null
                && (orElse == null || orElse.equals(field.form().zero()))
                && field.read(documents, namesIn(documents, usesLatestNames, 1), 1)
                        .isEmpty();
    }

    private List<String> namesIn(List<Document> documents, boolean usesLatestNames, int depth) {
        List<String> names = usesLatestNames ? history.latestNames() : history.names();
        boolean usesFieldOfRemoved = history.replacesRemoved()
                && documents.stream()
                        .noneMatch(document -> document.kindsOf(names.get(0)).contains(kind))
                && documents.stream().anyMatch(document -> fitsFieldOfRemoved(document, depth));
        return usesFieldOfRemoved ? List.of(name) : names;
    }

    /* Releases up to 0.3.0 used one field for a removed component and the added one with its name. Only its class tells whose it is. */
    private boolean fitsFieldOfRemoved(Document document, int depth) {
        boolean isStandIn = document.field(new Field(name, Kind.REGISTER))
                .filter(register -> SplitField.timeOf(register).equals(Place.INITIAL_TIME))
                .isPresent();
        try {
            return !(isStandIn && kind == Kind.REGISTER)
                    && field.read(List.of(document), List.of(name), depth)
                            .filter(value -> !(value instanceof Refused) && !isEmpty(value))
                            .isPresent();
        } catch (IncompatibleTypeException | ArithmeticException ofAnotherClass) {
            return false;
        }
    }

    static boolean isEmpty(Object value) {
        return (value instanceof Collection<?> elements && elements.isEmpty())
                || (value instanceof Map<?, ?> entries && entries.isEmpty());
    }

    @Nullable
    Object get(Object record) {
        try {
            return accessor.invoke(record);
        } catch (InvocationTargetException thrown) {
            throw new IllegalArgumentException("the accessor of " + name + " has failed", thrown.getCause());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Adds the edits that change this component of a record, which is stored under one of some paths. */
    void compare(
            Document root,
            List<List<String>> paths,
            boolean usesLatestNames,
            @Nullable Object before,
            @Nullable Object after,
            List<Runnable> edits) {
        List<String> names = usesLatestNames ? history.latestNames() : history.names();
        if (history.replacesRemoved() && kind != Kind.REGISTER) {
            names = namesIn(
                    Place.documentsAt(root, paths),
                    usesLatestNames,
                    paths.get(0).size() + 1);
        }
        List<Place> places = Place.all(root, paths, names);
        if (after == null && (kind != Kind.REGISTER || orElse != null)) {
            throw new IllegalArgumentException(
                    Place.all(root, paths, List.of(name)).get(0) + " is null, " + adviceOnNull());
        }
        if (isUndeclaredCollection && LOGGED.get(accessor.getDeclaringClass()).add(name)) {
            LOG.log(Level.WARNING, adviceOnKind());
        }
        if (Objects.deepEquals(before, after)) {
            return;
        }
        if (kind == Kind.REGISTER && content(after) == null && (whereAbsent != null || history.replacesRemoved())) {
            edits.add(() -> places.get(0).assign(FieldForm.NULL));
            return;
        }
        if (whereAbsent != null && kind != Kind.REGISTER && places.stream().noneMatch(place -> place.has(kind))) {
            edits.add(() -> places.get(0).touch(kind));
            field.initialize(places.get(0), whereAbsent, edits);
        }
        field.compare(places, content(before), content(after), edits);
    }

    /** Returns whether {@link #initialize} writes all of a value. */
    boolean canInitialize(@Nullable Object value) {
        if (value == null || Objects.equals(value, orElse)) {
            return orElse == null ? kind == Kind.REGISTER : value != null;
        }
        return kind == Kind.REGISTER
                || (isRecord() && !optional && field.nested().canInitialize(value));
    }

    /** Adds the edits that write the initial value of this component in a nested record. */
    void initialize(Place record, @Nullable Object value, List<Runnable> edits) {
        Object content = content(value);
        if (content != null) {
            field.initialize(record.at(history.names().get(0)), content, edits);
        }
    }

    private String adviceOnNull() {
        if (optional) {
            return "but it is an Optional: write Optional.empty()";
        }
        if (isRecord()) {
            return "but a nested record is always present: declare it as Optional<"
                    + field.form().type().getSimpleName() + "> if it may be absent";
        }
        if (kind != Kind.REGISTER || (orElse != null && isEmpty(orElse))) {
            return "but an absent field is read as " + ("".equals(orElse) ? "the empty text" : orElse)
                    + ": write that instead";
        }
        return "but an absent field is read as its declared default '" + orElse
                + "': remove the default, or declare the component as Optional, if it may be absent";
    }

    private @Nullable Object content(@Nullable Object value) {
        return optional && value instanceof Optional<?> present ? present.orElse(null) : value;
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
