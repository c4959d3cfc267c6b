// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec.kryo;

import com.esotericsoftware.kryo.kryo5.KryoException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.Shrinking;
import org.crdt4j.platform.Reflection;

/** Reads and writes the objects of one plain class, field by field. Immutable and thread-safe. */
public final class PlainObjects {

    /* Kryo encodes the numbers. Its serializers for whole objects are not used: they need sun.misc.Unsafe or generated classes, and the
     * codec has to decide which objects a message may create. */

    private final Class<?> type;
    private final Constructor<?> constructor;
    private final OwnSerialization ownSerialization;
    /* an array, since an iterator for each object would take more memory than its fields */
    private final PlainField[] fields;

    private PlainObjects(Class<?> type, Constructor<?> constructor, PlainField[] fields) {
        this.type = type;
        this.constructor = constructor;
        this.fields = fields;
        this.ownSerialization = new OwnSerialization(type);
    }

    /**
     * Prepares a class.
     *
     * @param formerName returns the name, "Class.field", under which a field was first written
     * @throws IllegalArgumentException if its objects cannot be read or written
     */
    public static PlainObjects of(Class<?> type, UnaryOperator<String> formerName) {
        PlainField[] fields = PlainFields.of(type, formerName).toArray(PlainField[]::new);
        return new PlainObjects(type, constructor(type), fields);
    }

    private static Constructor<?> constructor(Class<?> type) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException none) {
            if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
                throw new IllegalArgumentException(
                        type.getName()
                                + " is an inner class, which needs an instance of the class around it: declare it static,"
                                + " or make it a record",
                        none);
            }
            throw new IllegalArgumentException(
                    type.getName()
                            + " needs a constructor without parameters, which may be private; or make it a record,"
                            + " or give it a codec of its own: register(" + type.getSimpleName()
                            + ".class, id, writer, reader)" + Shrinking.remedyOnAndroid(),
                    none);
        } catch (RuntimeException inaccessible) {
            if (!Reflection.isInaccessible(inaccessible)) {
                throw inaccessible;
            }
            throw new IllegalArgumentException(
                    "cannot construct " + type.getName() + ": its module has to open its package to org.crdt4j.core",
                    inaccessible);
        }
    }

    /** Returns the names of the fields, "Class.field", in the order in which they are written. */
    public List<String> fieldNames() {
        return Arrays.stream(fields).map(PlainField::name).toList();
    }

    /** Returns the fields with their types, in the order in which they are written. */
    public String describe() {
        return Arrays.stream(fields)
                .map(field -> field.type().getSimpleName() + " " + field.name())
                .collect(Collectors.joining(", "));
    }

    /** Returns the encoded fields of an object. */
    public byte[] write(Object object, NestedValues.Writer nested) {
        StrictOutput output = new StrictOutput(nested);
        try {
            for (PlainField field : fields) {
                field.write(object, output);
            }
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
        return output.toBytes();
    }

    /** Returns for each field of an object why a collection in it could not be read again. */
    public List<String> problemsOf(Object object, Predicate<Class<?>> isRegistered) {
        List<String> problems = List.of();
        try {
            for (PlainField field : fields) {
                String problem = field.problemOf(object, isRegistered);
                if (problem != null) {
                    problems =
                            Stream.concat(problems.stream(), Stream.of(problem)).toList();
                }
            }
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
        return problems;
    }

    /** Returns whether the class has transient fields and its own code for a serializer, which may write them. */
    public boolean mayWriteMoreThanItsFields() {
        return ownSerialization.mayWriteTransientFields();
    }

    /** Refuses an object whose own code for a serializer writes content that the stored fields lack. */
    public void checkFieldsAreAll(Object object) {
        Object copy = create();
        try {
            for (PlainField field : fields) {
                field.copy(object, copy);
            }
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
        ownSerialization.checkSame(object, copy);
    }

    /** Returns the object whose fields take exactly a range of a message. */
    public Object read(byte[] message, int from, int to, NestedValues.Reader nested) {
        StrictInput input = new StrictInput(message, from, to, nested);
        Object object = create();
        try {
            for (PlainField field : fields) {
                field.read(object, input);
            }
        } catch (KryoException | CorruptDataException mismatch) {
            throw changed(String.valueOf(mismatch.getMessage()));
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
        if (input.position() != to) {
            throw changed((to - input.position()) + " bytes are left");
        }
        return object;
    }

    /* The bytes are complete, so the mismatch is in the class. */
    private IncompatibleTypeException changed(String difference) {
        return new IncompatibleTypeException("the fields of an object are not those of " + type.getName() + " here ("
                + difference + "): a plain class that has changed needs another id, or a codec of its own");
    }

    private Object create() {
        try {
            return constructor.newInstance();
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof VirtualMachineError error) {
                throw error;
            }
            throw new IncompatibleTypeException(
                    "the constructor of " + type.getName() + " without parameters has failed", thrown);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
