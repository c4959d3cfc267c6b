// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One component of a {@link RecordType}.
 *
 * @param name its name in the source
 * @param source the accessor of a record, or the field of a data class
 * @param genericType its declared type, with the wrapped classes in the place of value classes
 * @param annotated where its annotations are, by precedence
 * @param nullness what its type says about null
 * @param hasDefault whether Kotlin declares a default for it
 * @param inline converts the value classes and the immutable collections in it; null if it has none
 */
public record RecordPart(
        String name,
        Member source,
        Type genericType,
        List<AnnotatedElement> annotated,
        Nullness nullness,
        boolean hasDefault,
        @Nullable InlineClasses inline) {

    private static final Object[] NO_ARGUMENTS = {};

    /** What a type says about null. Java's types and Kotlin's type parameters say nothing. */
    public enum Nullness {
        UNSPECIFIED,
        NULLABLE,
        NOT_NULL
    }

    /** Returns the class that declares this component. */
    public Class<?> owner() {
        return source.getDeclaringClass();
    }

    /** Returns the class of this component. */
    public Class<?> type() {
        return inline != null ? inline.storedClass() : parameterType();
    }

    /** Returns the class of the parameter of the constructor. */
    public Class<?> parameterType() {
        return source instanceof Method accessor ? accessor.getReturnType() : ((Field) source).getType();
    }

    /** Returns whether Kotlin declares this component with {@code var}. */
    public boolean isMutable() {
        return source instanceof Field && !Modifier.isFinal(source.getModifiers());
    }

    /** Returns whether Kotlin declares the type as nullable. */
    public boolean isNullable() {
        return nullness == Nullness.NULLABLE;
    }

    /** Returns whether this component cannot be null. */
    public boolean excludesNull() {
        return nullness == Nullness.NOT_NULL || type().isPrimitive();
    }

    /** Returns an annotation of this component, or null. */
    public <A extends Annotation> @Nullable A annotation(Class<A> kind) {
        for (AnnotatedElement element : annotated) {
            A found = element.getAnnotation(kind);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /**
     * Returns the value of this component in an instance.
     *
     * @throws IllegalArgumentException if the accessor fails, or if a value class wraps null
     */
    public @Nullable Object valueIn(Object instance) {
        try {
            return source instanceof Method accessor
                    ? accessor.invoke(instance, NO_ARGUMENTS)
                    : unwrapped(((Field) source).get(instance));
        } catch (InvocationTargetException thrown) {
            throw new IllegalArgumentException(
                    "the accessor of " + name + " in " + owner().getName() + " has failed", thrown.getCause());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private @Nullable Object unwrapped(@Nullable Object property) {
        if (property == null && nullness == Nullness.NOT_NULL) {
            throw new IllegalArgumentException(
                    "cannot store " + owner().getName() + "." + name
                            + ", which is null although it is not nullable. If its value class wraps null, make the property nullable instead");
        }
        return inline == null ? property : InlineClasses.unlessNull(inline.unwrap(), property);
    }

    /** Returns the argument of the constructor for a value of this component. */
    @Nullable
    Object argumentOf(@Nullable Object value) {
        return inline == null ? value : InlineClasses.unlessNull(inline.wrap(), value);
    }
}
