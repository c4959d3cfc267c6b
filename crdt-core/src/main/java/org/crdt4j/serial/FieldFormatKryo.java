// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import org.crdt4j.serial.instances.StoredFields;
import org.jspecify.annotations.Nullable;

/** A Kryo that reads and writes the {@link FieldFormat}. */
@SuppressWarnings({"rawtypes", "unchecked"}) // Kryo declares its methods so
final class FieldFormatKryo extends Kryo {

    @Override
    protected @Nullable Serializer getDefaultSerializerForAnnotatedType(Class type) {
        return FieldFormat.isKeptFor(type) ? null : super.getDefaultSerializerForAnnotatedType(type);
    }

    @Override
    public Serializer getDefaultSerializer(Class type) {
        return adapted(type, super.getDefaultSerializer(type));
    }

    @Override
    public Registration register(Class type, Serializer serializer) {
        return super.register(type, adapted(type, serializer));
    }

    @Override
    public Registration register(Class type, Serializer serializer, int id) {
        return super.register(type, adapted(type, serializer), id);
    }

    /* Replaces a serializer of an instance's own fields by one of the same kind for its stored fields. */
    private Serializer adapted(Class<?> type, Serializer serializer) {
        Class<?> stored = serializer instanceof FieldSerializer ? FieldFormat.storedFieldsOf(type) : null;
        if (stored == null) {
            return serializer;
        }
        Object fields = super.getDefaultSerializer(stored);
        if (fields.getClass() != serializer.getClass()) {
            fields = FieldFormat.create(serializer.getClass(), new Class<?>[] {Kryo.class, Class.class}, this, stored);
        }
        return new ByStoredFields(stored, (Serializer) fields);
    }

    /* Stored fields need no registration. */
    @Override
    public <T> T newInstance(Class<T> type) {
        return StoredFields.class.isAssignableFrom(type) ? type.cast(FieldFormat.blank(type)) : super.newInstance(type);
    }

    /* Later references have to lead to the instance, which Kryo notes when the serializer has returned it. */
    @Override
    public void reference(Object object) {
        if (!(object instanceof StoredFields)) {
            super.reference(object);
        }
    }

    private static final class ByStoredFields extends Serializer<Object> {

        private final Class<?> stored;
        private final Serializer<Object> fields;

        ByStoredFields(Class<?> stored, Serializer<Object> fields) {
            this.stored = stored;
            this.fields = fields;
        }

        @Override
        public void write(Kryo kryo, Output output, Object instance) {
            fields.write(kryo, output, FieldFormat.filled(stored, instance));
        }

        @Override
        public Object read(Kryo kryo, Input input, Class<?> type) {
            return ((StoredFields) fields.read(kryo, input, stored)).toInstance();
        }

        @Override
        public Object copy(Kryo kryo, Object instance) {
            return FieldFormat.filled(stored, instance).toInstance();
        }
    }
}
