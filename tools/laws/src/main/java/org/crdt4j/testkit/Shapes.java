// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.internal.CollectionConverter;
import org.crdt4j.internal.Conversion;
import org.crdt4j.internal.Conversions;
import org.crdt4j.internal.DurationBits;
import org.crdt4j.internal.GenericType;
import org.crdt4j.internal.InlineClasses;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.SealedTypes;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Shape} of a type from its declaration alone, so that the laws do not share a mistake with the code that they check.
 *
 * @param supplied the values of the application, by a list of their class, or of a record and the name of a component
 * @param classes the classes that the application has registered
 */
record Shapes(Map<List<?>, Function<Random, ? extends @Nullable Object>> supplied, DeclaredChanges classes) {

    /** What the annotations of a component say about the innermost values of its maps, or about itself. */
    private record Declared(@Nullable Kind kind, @Nullable String id, boolean isPositive) {
        static final Declared NOTHING = new Declared(null, null, false);
    }

    /* Kotlin's own classes get the values of these. */
    private static final Set<Class<?>> KOTLIN_COUNTERPARTS = Set.of(Instant.class, Duration.class, UUID.class);

    Shapes(Map<List<?>, Function<Random, ? extends @Nullable Object>> supplied) {
        this(supplied, DeclaredChanges.NONE);
    }

    Shape.OfRecord of(Class<?> record) {
        return ofRecord(record, null);
    }

    static Class<?> classOf(Type type) {
        if (type instanceof GenericArrayType array) {
            return classOf(array.getGenericComponentType()).arrayType();
        }
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> known ? known : Object.class;
    }

    private static Type argumentOf(Type type, int index) {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }

    private static Type resolved(Type type, Type owner) {
        if (type instanceof WildcardType wildcard) {
            return resolved(wildcard.getUpperBounds()[0], owner);
        }
        if (type instanceof ParameterizedType generic) {
            return new GenericType(
                    generic.getRawType(),
                    Arrays.stream(generic.getActualTypeArguments())
                            .map(argument -> resolved(argument, owner))
                            .toList());
        }
        int index = Arrays.<Type>asList(classOf(owner).getTypeParameters()).indexOf(type);
        return index < 0 ? type : argumentOf(owner, index);
    }

    private Shape.OfRecord ofRecord(Type type, @Nullable String id) {
        List<RecordPart> parts = RecordType.of(classOf(type)).parts();
        return new Shape.OfRecord(
                classOf(type),
                () -> parts.stream()
                        .map(part -> ofComponent(type, part, part.name().equals(id)))
                        .toList(),
                id,
                supplied.get(List.of(classOf(type))));
    }

    private Shape ofComponent(Type owner, RecordPart part, boolean isId) {
        Function<Random, ? extends @Nullable Object> given = supplied.get(List.of(part.owner(), part.name()));
        if (given != null) {
            return new Shape.Single(given::apply);
        }
        MergeAs as = part.annotation(MergeAs.class);
        MergeByKey byKey = part.annotation(MergeByKey.class);
        MergeById byId = part.annotation(MergeById.class);
        Kind ofValues = byKey == null || byKey.valuesAs().length == 0 ? null : byKey.valuesAs()[0];
        Declared declared = new Declared(
                ofValues, byId == null ? null : byId.value(), byKey != null && byKey.value() == MapKind.QUANTITIES);
        Type type = resolved(part.genericType(), owner);
        Shape shape = as != null && as.value() == Kind.MULTI_VALUE ? ofOneChoice(type) : ofType(type, declared);
        if (as != null && as.value() == Kind.REGISTER) {
            shape = new Shape.Whole(shape);
        }
        if (part.isNullable()) {
            return new Shape.Absentable(shape, false);
        }
        boolean mayBeNull = !part.excludesNull() && !isId && as == null && part.annotation(OrElse.class) == null;
        return mayBeNull
                        && RecordType.isRecord(part.owner())
                        && shape instanceof Shape.Single single
                        && SimpleValues.of(classOf(type), 0) != null
                ? new Shape.Single(random ->
                        random.nextInt(10) == 0 ? null : single.values().apply(random))
                : shape;
    }

    /* A write assigns at most one value to a multi-value register. */
    private Shape ofOneChoice(Type set) {
        Shape element = ofType(argumentOf(set, 0), Declared.NOTHING);
        return new Shape.Single(random ->
                random.nextInt(4) == 0 ? Set.of() : Collections.singleton(element.random(random, Shape.MAX_DEPTH)));
    }

    private Shape ofType(Type type, Declared declared) {
        Class<?> raw = classOf(type);
        Function<Random, ? extends @Nullable Object> given =
                DurationBits.isType(type) ? null : supplied.get(List.of(SimpleValues.boxed(raw)));
        Conversion conversion = given == null ? Conversions.of(type) : null;
        if (conversion != null && KOTLIN_COUNTERPARTS.contains(conversion.storedClass())) {
            Shape counterpart = ofType(conversion.storedClass(), Declared.NOTHING);
            return new Shape.Single(
                    random -> conversion.shown(Objects.requireNonNull(counterpart.random(random, 0)), any -> false));
        }
        Function<Random, ? extends @Nullable Object> values =
                given != null ? given : SimpleValues.of(raw, declared.isPositive ? 1 : 0);
        if (values != null && !RecordType.describes(raw)) {
            return new Shape.Single(values::apply);
        }
        InlineClasses inline = InlineClasses.in(type);
        if (inline != null) {
            return ValueShape.of(
                    raw,
                    List.of(ofType(inline.stored(), declared)),
                    parts -> inline.wrap().apply(parts.get(0)));
        }
        if (conversion != null && conversion.storedClass() == List.class) { // a range of Kotlin
            Shape end = ofPart(argumentOf(GenericType.asSupertype(type, Iterable.class), 0));
            return ValueShape.of(raw, List.of(end, end), ends -> conversion.shown(ends, any -> false));
        }
        if (Map.class.isAssignableFrom(raw)) {
            Type map = GenericType.asSupertype(type, Map.class);
            return new CollectionShape(type, ofPart(argumentOf(map, 0)), ofType(argumentOf(map, 1), declared), null);
        }
        if (declared.kind == Kind.REGISTER) {
            return new Shape.Whole(ofType(type, Declared.NOTHING));
        }
        if (raw == Optional.class) {
            return new Shape.Absentable(ofType(argumentOf(type, 0), Declared.NOTHING), true);
        }
        if (Collection.class.isAssignableFrom(raw) || raw == Iterable.class) {
            return ofCollection(type, declared.id);
        }
        return RecordType.describesWithObjects(raw) ? ofRecord(type, null) : ofValue(type, raw);
    }

    private Shape ofPart(Type type) {
        return ofType(type, Declared.NOTHING);
    }

    private Shape ofValue(Type type, Class<?> raw) {
        if (raw.isArray()) {
            Type element =
                    type instanceof GenericArrayType array ? array.getGenericComponentType() : raw.getComponentType();
            return ValueShape.ofArray(raw.getComponentType(), ofPart(element));
        }
        if (Map.Entry.class.isAssignableFrom(raw)) {
            return ValueShape.of(
                    raw,
                    List.of(ofPart(argumentOf(type, 0)), ofPart(argumentOf(type, 1))),
                    parts -> CollectionConverter.of(type).convert(Map.entry(parts.get(0), parts.get(1))));
        }
        List<? extends Type> cases = SealedTypes.isSealed(raw)
                ? List.copyOf(SealedTypes.casesOf(type).values())
                : classes.subclassesOf(raw);
        if (cases.isEmpty()) {
            throw new IllegalArgumentException(
                    "there are no random values of " + raw.getName() + ": supply them with RecordLaws.values");
        }
        return cases.contains(raw)
                ? ValueShape.ofPlain(
                        raw,
                        field -> ofPart(resolved(
                                field.getGenericType(), GenericType.asSupertype(type, field.getDeclaringClass()))))
                : ValueShape.ofCases(raw, cases, this::ofPart);
    }

    private Shape ofCollection(Type type, @Nullable String id) {
        Type element = argumentOf(GenericType.asSupertype(type, Iterable.class), 0);
        if (id == null) {
            return new CollectionShape(type, null, ofType(element, Declared.NOTHING), null);
        }
        RecordType item = RecordType.of(classOf(element));
        return new CollectionShape(
                type, null, ofRecord(element, id), item.parts().get(item.names().indexOf(id)));
    }
}
