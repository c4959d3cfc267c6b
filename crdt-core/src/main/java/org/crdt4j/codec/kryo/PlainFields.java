// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec.kryo;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.serializers.FieldSerializer;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.crdt4j.platform.Reflection;

/** Finds the fields of a class and its superclasses, except static and transient ones. */
final class PlainFields {

    private PlainFields() {}

    /**
     * Returns the fields in the order in which they are written: by the simple name of the declaring class, then by the name of the field.
     *
     * @param formerName returns the name, "Class.field", under which a field was first written
     */
    static List<PlainField> of(Class<?> type, UnaryOperator<String> formerName) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                int modifiers = field.getModifiers();
                if (!Modifier.isStatic(modifiers) && !Modifier.isTransient(modifiers) && !field.isSynthetic()) {
                    fields.add(field);
                }
            }
        }
        return accessible(fields, type).stream()
                .map(field -> new PlainField(field, type))
                .sorted(Comparator.comparing(field -> formerName.apply(field.name())))
                .toList();
    }

    private static List<Field> accessible(List<Field> fields, Class<?> type) {
        try {
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        } catch (RuntimeException inaccessible) {
            if (!Reflection.isInaccessible(inaccessible)) {
                throw inaccessible;
            }
            return openedToKryo(fields.size(), type, inaccessible);
        }
    }

    /* A module may have opened its package to Kryo only, which used to be sufficient. Kryo provides the fields that it can access. */
    private static List<Field> openedToKryo(int count, Class<?> type, RuntimeException inaccessible) {
        List<Field> opened = new ArrayList<>();
        try {
            for (var field : new FieldSerializer<>(new Kryo(), type).getFields()) {
                opened.add(field.getField());
            }
        } catch (RuntimeException alsoInaccessible) {
            inaccessible.addSuppressed(alsoInaccessible);
        }
        if (opened.size() != count) {
            throw new IllegalArgumentException(
                    "cannot access the fields of " + type.getName()
                            + ": its module has to open its package to org.crdt4j.core",
                    inaccessible);
        }
        return opened;
    }
}
