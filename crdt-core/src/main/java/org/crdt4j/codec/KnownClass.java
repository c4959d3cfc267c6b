// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.Shrinking;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/** A registered class of the application, with the format of its instances. */
sealed interface KnownClass extends ValueFormat<Object> permits EnumClass, RecordClass, PlainClass, OwnClass {

    int id();

    int tag();

    Class<?> type();

    /** Describes the stored form: names and types, in order. */
    String describe();

    /** Returns the positions of its parts; empty if they are not stored by position. */
    default Optional<ClassLayout> layout() {
        return Optional.empty();
    }

    /** Returns for each component or field of a value why a collection in it could not be given its declared class again. */
    default List<String> problemsOf(Object value, Predicate<Class<?>> isRegistered) {
        return List.of();
    }

    /** Determines the format of a class. */
    static KnownClass of(Class<?> type, int id, @Nullable ClassHistory history) {
        if (type.isEnum()) {
            if (history != null) {
                throw new IllegalArgumentException(type.getName() + " is an enum: use an EnumHistory");
            }
            return EnumClass.of(type, id, EnumHistory.start());
        }
        if (RecordType.isRecord(type) || (RecordType.isDataClass(type) && !PlainClass.takes(type, history))) {
            return RecordClass.of(type, id, history);
        }
        boolean isPlain = !type.isInterface()
                && !Modifier.isAbstract(type.getModifiers())
                && !type.isArray()
                && !type.isPrimitive()
                && !Reflection.isGenerated(type)
                && !type.getName().startsWith("java.");
        if (!isPlain || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(
                    type.getName() + " is neither an enum, nor a record, nor a plain class of your own: register the"
                            + " classes of the values themselves, or say how it is written and read: "
                            + "register(" + type.getSimpleName() + ".class, " + id + ", writer, reader)"
                            + Shrinking.remedyOnAndroid());
        }
        return PlainClass.of(type, id, history);
    }
}
