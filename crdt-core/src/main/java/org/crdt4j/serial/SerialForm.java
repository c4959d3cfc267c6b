// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial;

import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.jspecify.annotations.Nullable;

/**
 * What a serializer of the application stores for an object, a state, a delta or an operation: a message of the codec, and the values of the
 * application that the message leaves out. The names of this class and of its fields are a part of the stored format.
 */
@InternalApi
public final class SerialForm implements Serializable {

    private static final long serialVersionUID = 1L;

    /* The first two bytes in Kryo's stream. They tell a form from the fields that Kryo writes without our serializer. */
    static final short KRYO_MARK = (short) 0xC4C4;

    static final int FIRST_KRYO_ID = 16_000;

    private static volatile @Nullable SerialForms service;

    final byte[] message;

    @SuppressWarnings("serial") // Java serialization names a value that it cannot write
    final Object[] values;

    /** Creates a form, which takes over both arrays. */
    public SerialForm(byte[] message, Object[] values) {
        this.message = message;
        this.values = values;
    }

    /** Returns the form of an instance, for its {@code writeReplace}. */
    public static SerialForm of(Object instance) {
        return forms().write(instance);
    }

    private static SerialForms forms() {
        SerialForms known = service;
        if (known == null) {
            Iterator<SerialForms> found = ServiceLoader.load(SerialForms.class, SerialForms.class.getClassLoader())
                    .iterator();
            if (!found.hasNext()) {
                throw new IllegalStateException("META-INF/services/" + SerialForms.class.getName()
                        + " of crdt-core is missing: keep that file when you combine jars");
            }
            known = found.next();
            service = known;
        }
        return known;
    }

    private Object readResolve() {
        if (message == null || values == null) {
            throw new CorruptDataException("a serial form lacks its message or its values");
        }
        return forms().read(message, values);
    }

    /* The remaining methods have what the serializers for the two packages of Kryo share. */

    static Object read(
            Class<?> expected, short mark, IntSupplier sizes, IntFunction<byte[]> bytes, Supplier<Object> nextValue) {
        if (mark != KRYO_MARK) {
            throw new CorruptDataException("these bytes were not written by the Kryo serializer of crdt4j;"
                    + " if Kryo wrote them with crdt4j 0.5.0 or earlier, see docs/reference/compatibility.md");
        }
        int length = sizes.getAsInt();
        int count = sizes.getAsInt();
        if (count < 0 || count > length) {
            throw new CorruptDataException("a serial form of " + length + " bytes cannot have " + count + " values");
        }
        if (length > forms().maxMessageBytes()) {
            throw new LimitExceededException("a serial form of " + length + " bytes is longer than maxMessageBytes");
        }
        byte[] message = bytes.apply(length);
        Object[] values = new Object[count];
        Arrays.setAll(values, index -> nextValue.get());
        Object instance = forms().read(message, values);
        /* An instance of a hidden subclass may come back as another subclass of the same public class. */
        if (Modifier.isPublic(expected.getModifiers()) && !expected.isInstance(instance)) {
            throw new IncompatibleTypeException(
                    "the bytes are of " + instance.getClass().getName() + ", not of " + expected.getName());
        }
        return instance;
    }

    static Object copy(Object instance, UnaryOperator<Object> copyOfValue) {
        SerialForm form = of(instance);
        Arrays.setAll(form.values, index -> copyOfValue.apply(form.values[index]));
        return form.readResolve();
    }

    static void register(
            int firstId, IntFunction<Optional<Class<?>>> ownerOfId, ObjIntConsumer<Class<?>> registration) {
        List<Class<?>> classes = forms().classes();
        for (int index = 0; index < classes.size(); index++) {
            Class<?> owner = ownerOfId.apply(firstId + index).orElse(classes.get(index));
            if (owner != classes.get(index)) {
                throw new IllegalArgumentException("the Kryo id " + (firstId + index) + " belongs to " + owner.getName()
                        + ": pass another first id to register");
            }
        }
        for (int index = 0; index < classes.size(); index++) {
            registration.accept(classes.get(index), firstId + index);
        }
    }
}
