// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec.kryo;

import java.io.ByteArrayOutputStream;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The code with which a plain class writes itself for Kryo or for Java serialization. The codec never stores the result, since reading it
 * would bypass the limits. But the result shows whether a transient field holds content, or only a cache. Thread-safe.
 */
final class OwnSerialization {

    private interface Writer {
        byte[] bytesOf(Object object) throws IOException, ReflectiveOperationException;
    }

    /* Kryo is called by reflection, since the class may use the application's version of it. */
    private static final Pattern KRYO_HOOK =
            Pattern.compile("(com\\.esotericsoftware\\..*)\\.(KryoSerializable|DefaultSerializer)");

    private static final int INITIAL_BYTES = 64;

    private final Class<?> type;
    private final List<String> transientFields = new ArrayList<>();
    private final List<Writer> writers = new ArrayList<>();

    OwnSerialization(Class<?> type) {
        this.type = type;
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (Modifier.isTransient(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())) {
                    transientFields.add(each.getSimpleName() + "." + field.getName());
                }
            }
        }
        if (transientFields.isEmpty()) {
            return;
        }
        if (Externalizable.class.isAssignableFrom(type)
                || (Serializable.class.isAssignableFrom(type)
                        && supertypesOf(type).anyMatch(OwnSerialization::hasWritingMethod))) {
            writers.add(OwnSerialization::withJava);
        }
        Stream.concat(supertypesOf(type), Stream.of(type.getAnnotations()).map(Annotation::annotationType))
                .forEach(hook -> {
                    Matcher name = KRYO_HOOK.matcher(hook.getName());
                    if (name.matches()) {
                        String kryoPackage = name.group(1);
                        writers.add(object -> withKryo(object, kryoPackage, hook));
                    }
                });
    }

    private static Stream<Class<?>> supertypesOf(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(OwnSerialization::supertypesOf));
    }

    private static boolean hasWritingMethod(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredMethods())
                    .map(Method::getName)
                    .anyMatch(Set.of("writeObject", "writeReplace")::contains);
        } catch (LinkageError absent) { // its methods may name classes of a library that is absent
            return false;
        }
    }

    boolean mayWriteTransientFields() {
        return !writers.isEmpty();
    }

    /** Refuses an object that writes something else than its copy without the transient fields. */
    void checkSame(Object object, Object copy) {
        for (Writer writer : writers) {
            byte[] whole = attempt(writer, object);
            if (whole != null && !Arrays.equals(whole, attempt(writer, copy))) {
                throw new IllegalArgumentException(
                        type.getName() + " writes itself, with content of the transient fields " + transientFields
                                + ", which the codec does not store. Give the class a codec of its own: register("
                                + type.getSimpleName()
                                + ".class, id, writer, reader)");
            }
        }
    }

    /* The code of the class may need settings that only the application's serializer has. */
    private static byte @Nullable [] attempt(Writer writer, Object object) {
        try {
            return writer.bytesOf(object);
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError failure) {
            return null;
        }
    }

    private static byte[] withJava(Object object) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        return bytes.toByteArray();
    }

    private static byte[] withKryo(Object object, String kryoPackage, Class<?> hook)
            throws ReflectiveOperationException {
        Class<?> kryoClass = Class.forName(kryoPackage + ".Kryo", true, hook.getClassLoader());
        Class<?> outputClass = Class.forName(kryoPackage + ".io.Output", true, hook.getClassLoader());
        Object kryo = kryoClass.getConstructor().newInstance();
        Object output = outputClass.getConstructor(int.class, int.class).newInstance(INITIAL_BYTES, -1);
        kryoClass.getMethod("setRegistrationRequired", boolean.class).invoke(kryo, false);
        kryoClass.getMethod("setReferences", boolean.class).invoke(kryo, true);
        kryoClass.getMethod("writeObject", outputClass, Object.class).invoke(kryo, output, object);
        return (byte[]) outputClass.getMethod("toBytes").invoke(output);
    }
}
