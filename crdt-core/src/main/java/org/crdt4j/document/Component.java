// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.crdt.DeclaredChanges;
import org.crdt4j.error.IncompatibleTypeException;
import org.jspecify.annotations.Nullable;

/** A component of a record as a field of a document: its kind, its default, and the checks that its class fits them. */
final class Component {

    private final String name;
    private final Kind kind;
    private final Method accessor;
    private final boolean optional;
    private final FieldForm field;
    private final @Nullable Object orElse;
    private final RecordHistory.Entry history;
    private final Merging merging;
    private final Advice advice;

    /* the default of the history, if it applies and differs from orElse */
    private final @Nullable Object whereAbsent;

    /* a thread that misses another one's write only repeats the search for advice */
    private boolean isAdvised;

    /** Creates a component. What a policy gives takes precedence over the annotations. */
    Component(
            RecordComponent component,
            @Nullable Merging given,
            @Nullable Object orElse,
            @Nullable Policy<?> nested,
            RecordHistory.Entry history,
            DeclaredChanges changes) {
        this.history = history;
        name = component.getName();
        accessor = component.getAccessor();
        optional = component.getType() == Optional.class;
        Class<?> record = component.getDeclaringRecord();
        advice = new Advice(record, record.getName() + "." + name);
        merging = given != null ? given : annotated(component, advice);
        field = new FieldForms(advice, nested, changes).of(component.getGenericType(), merging);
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
        advice.once(
                "default",
                "starts empty in a document, and not with the default " + declared
                        + " of its ClassHistory: only registers, flags and records of registers have a default there");
        return null;
    }

    String name() {
        return name;
    }

    /** Returns the name under which this component is written. */
    String storedName() {
        return history.names().get(0);
    }

    FieldForm field() {
        return field;
    }

    Merging merging() {
        return merging;
    }

    boolean isPlainRegister() {
        return kind == Kind.REGISTER && !optional;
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

    private static Merging annotated(RecordComponent component, Advice advice) {
        MergeAs as = annotation(component, MergeAs.class);
        MergeByKey byKey = annotation(component, MergeByKey.class);
        MergeById byId = annotation(component, MergeById.class);
        String id = byId == null ? null : byId.value();
        if (byKey == null) {
            advice.check(as == null || id == null, "without @MergeAs to be merged by id");
            return new Merging(null, as == null ? null : as.value(), id);
        }
        advice.check(
                as == null,
                "without @MergeAs to be merged as " + byKey.value() + ": valuesAs sets the kind of the values");
        Kind[] kinds = byKey.valuesAs();
        advice.check(kinds.length <= (id == null ? 1 : 0), "declared with either one kind as valuesAs or @MergeById");
        return new Merging(byKey.value(), kinds.length == 0 ? null : kinds[0], id);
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

    /** Returns the names under which its field may be stored. */
    List<String> storedNames() {
        return history.names();
    }

    /** Whether a field of some kind under one of its names may be its own, or that of a component which it has replaced. */
    boolean mayBeStoredAs(Kind stored) {
        return stored == kind || field.compound() != null || history.replacesRemoved();
    }

    /** Returns the policy of a component that {@linkplain #isRecord is a record}. */
    Policy<?> nested() {
        return field.nested();
    }

    boolean isRecord() {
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
        if (!isAdvised) {
            advice.onMerging(field, merging);
            isAdvised = true;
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
            field.initialize(record.at(storedName()), content, edits);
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

    @Override
    public String toString() {
        return advice.subject();
    }
}
