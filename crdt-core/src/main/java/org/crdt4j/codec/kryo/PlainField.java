// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec.kryo;

import com.esotericsoftware.kryo.kryo5.serializers.FieldSerializer.Bind;
import java.lang.reflect.Field;
import java.util.function.Predicate;
import org.crdt4j.internal.CollectionConverter;
import org.crdt4j.internal.StorableTypes;
import org.jspecify.annotations.Nullable;

/** One field of a plain object. Kryo encodes numbers, and the codec everything else. */
final class PlainField {

    private final Field field;
    private final Class<?> type;
    private final CollectionConverter collections;
    private final boolean isVariable;
    private final boolean isMostlyPositive;

    /** Creates the description of an accessible field. */
    PlainField(Field field, Class<?> owner) {
        this.collections = CollectionConverter.of(field, owner);
        this.field = field;
        this.type = field.getType();
        /* the only Kryo annotation that affects how a number is encoded */
        Bind layout = field.getAnnotation(Bind.class);
        this.isVariable = layout == null || layout.variableLengthEncoding();
        this.isMostlyPositive = layout != null && layout.optimizePositive();
    }

    /** Returns the simple name of the declaring class, a dot, and the name of the field. */
    String name() {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    Class<?> type() {
        return type;
    }

    /** Returns why a collection in this field of an object could not be read again, or null. */
    @Nullable
    String problemOf(Object object, Predicate<Class<?>> isRegistered) throws IllegalAccessException {
        String problem = collections.isNeeded() ? collections.problemOf(field.get(object), isRegistered) : null;
        return problem == null ? null : problem + " (in " + name() + ")";
    }

    void copy(Object from, Object to) throws IllegalAccessException {
        set(to, field.get(from));
    }

    void write(Object object, StrictOutput out) throws IllegalAccessException {
        if (!type.isPrimitive()) {
            try {
                out.writeNested(field.get(object));
            } catch (IllegalArgumentException refusal) {
                throw StorableTypes.refusal(name(), refusal);
            }
        } else if (type == int.class) {
            int number = field.getInt(object);
            if (isVariable) {
                out.writeVarInt(number, isMostlyPositive);
            } else {
                out.writeInt(number);
            }
        } else if (type == long.class) {
            long number = field.getLong(object);
            if (isVariable) {
                out.writeVarLong(number, isMostlyPositive);
            } else {
                out.writeLong(number);
            }
        } else if (type == boolean.class) {
            out.writeBoolean(field.getBoolean(object));
        } else if (type == double.class) {
            out.writeDouble(field.getDouble(object));
        } else if (type == float.class) {
            out.writeFloat(field.getFloat(object));
        } else if (type == char.class) {
            out.writeChar(field.getChar(object));
        } else if (type == short.class) {
            out.writeShort(field.getShort(object));
        } else {
            out.writeByte(field.getByte(object));
        }
    }

    void read(Object object, StrictInput in) throws IllegalAccessException {
        if (!type.isPrimitive()) {
            set(object, in.readNested(collections, type));
        } else if (type == int.class) {
            field.setInt(object, isVariable ? in.readVarInt(isMostlyPositive) : in.readInt());
        } else if (type == long.class) {
            field.setLong(object, isVariable ? in.readVarLong(isMostlyPositive) : in.readLong());
        } else if (type == boolean.class) {
            field.setBoolean(object, in.readBoolean());
        } else if (type == double.class) {
            field.setDouble(object, in.readDouble());
        } else if (type == float.class) {
            field.setFloat(object, in.readFloat());
        } else if (type == char.class) {
            field.setChar(object, in.readChar());
        } else if (type == short.class) {
            field.setShort(object, in.readShort());
        } else {
            field.setByte(object, in.readByte());
        }
    }

    private void set(Object object, @Nullable Object value) throws IllegalAccessException {
        field.set(object, value);
    }
}
