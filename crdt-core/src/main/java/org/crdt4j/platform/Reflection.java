// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.lang.reflect.AccessibleObject;

/** Questions about classes and their members that Android answers in another way. */
public final class Reflection {

    private Reflection() {}

    /** Returns whether a class was generated for a lambda or the like. A JVM hides such a class, and D8 marks it as synthetic. */
    public static boolean isGenerated(Class<?> type) {
        return VirtualMachine.isAndroid() ? type.isSynthetic() : Jdk.isHidden(type);
    }

    /** Returns whether a class is part of the JDK or of Android. */
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    public static boolean isOfPlatform(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null
                || loader == (VirtualMachine.isAndroid() ? Object.class.getClassLoader() : Jdk.platformClassLoader());
    }

    /** Makes a member accessible; returns false if its module does not allow that. */
    public static boolean trySetAccessible(AccessibleObject member) {
        try {
            member.setAccessible(true);
            return true;
        } catch (RuntimeException failure) {
            if (isInaccessible(failure)) {
                return false;
            }
            throw failure;
        }
    }

    /** Returns whether a failure says that a module has not opened its package. */
    public static boolean isInaccessible(RuntimeException failure) {
        return failure.getClass().getName().equals("java.lang.reflect.InaccessibleObjectException");
    }
}
