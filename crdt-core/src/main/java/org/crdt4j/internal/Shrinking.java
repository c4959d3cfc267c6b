// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import org.crdt4j.platform.VirtualMachine;

/** Refuses classes from which a shrinker such as R8 has removed what determines their stored form. */
public final class Shrinking {

    /** What to do about a refusal. */
    public static final String REMEDY =
            "If R8 or ProGuard has processed the class, keep it with all members: -keep class NAME { *; }";

    private Shrinking() {}

    /** An annotation that remains only if the rules in this jar were applied. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Kept {}

    /** A class with that annotation. A class of the application does not show whether it has lost annotations, or all its components. */
    @Kept
    static final class Probe {
        private Probe() {}
    }

    /** Returns the end of a message that refuses a plain class. R8 may remove its constructor, and then makes the class abstract. */
    public static String remedyOnAndroid() {
        return VirtualMachine.isAndroid() ? ". " + REMEDY : "";
    }

    static IllegalArgumentException refusal(Class<?> type, String problem) {
        return new IllegalArgumentException("cannot use " + type.getName() + ": " + problem + ". " + REMEDY);
    }

    /** Refuses a class if the application was shrunk without the rules in this jar. */
    public static void checkRules(Class<?> type) {
        if (!Probe.class.isAnnotationPresent(Kept.class)) {
            throw new IllegalArgumentException("cannot use " + type.getName()
                    + ": the application was shrunk without the rules in META-INF/proguard of crdt-core");
        }
    }

    /** Returns the constants of an enum, and refuses one that has lost the method that lists them. */
    public static Object[] constantsOf(Class<?> type) {
        Object[] constants;
        try {
            constants = type.getEnumConstants();
        } catch (RuntimeException | AssertionError onAndroid) {
            constants = null;
        }
        if (constants == null) {
            throw refusal(type, "its method values() is missing");
        }
        return constants;
    }

    /** Returns the type of a field, and refuses one without its type arguments, whose elements would be read as other classes. */
    static Type typeOf(Field field) {
        Type type = field.getGenericType();
        if (type instanceof Class<?> raw && raw.getTypeParameters().length > 0) {
            throw refusal(field.getDeclaringClass(), "the type of " + field.getName() + " has no type arguments");
        }
        return type;
    }
}
