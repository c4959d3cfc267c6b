// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.crdt4j.platform.PerClass;
import org.crdt4j.platform.Reflection;

/** Finds the cases of the sealed types of Kotlin and of Java. Android has no record of the latter. */
public final class SealedTypes {

    private static final PerClass<List<Class<?>>> CASES = new PerClass<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> type) {
            boolean mayBeSealed =
                    Modifier.isAbstract(type.getModifiers()) && !type.isEnum() && !Reflection.isOfPlatform(type);
            return mayBeSealed ? KotlinMetadata.casesOf(type).orElseGet(() -> permittedBy(type)) : List.of();
        }
    };

    private SealedTypes() {}

    /** Returns whether a class is abstract and has a known list of cases. */
    public static boolean isSealed(Class<?> type) {
        return !CASES.get(type).isEmpty();
    }

    private static List<Class<?>> permittedBy(Class<?> type) {
        try {
            Class<?>[] permitted =
                    (Class<?>[]) Class.class.getMethod("getPermittedSubclasses").invoke(type);
            return permitted == null ? List.of() : List.of(permitted);
        } catch (ReflectiveOperationException onAndroid) {
            return List.of();
        }
    }

    /** Returns the cases that are not sealed themselves, with the type arguments that they share with the sealed type. */
    public static Map<Class<?>, Type> casesOf(Type sealed) {
        Map<Class<?>, Type> cases = new LinkedHashMap<>();
        for (Class<?> direct : CASES.get(GenericType.classOf(sealed))) {
            Type declared = withArguments(direct, sealed);
            cases.putAll(isSealed(direct) ? casesOf(declared) : Map.of(direct, declared));
        }
        return cases;
    }

    /** Returns a direct subclass of a type with the arguments that the two share. */
    static Type withArguments(Class<?> direct, Type sealed) {
        List<Type> given = GenericType.argumentsOf(sealed);
        if (given.isEmpty() || direct.getTypeParameters().length == 0) {
            return direct;
        }
        Map<Type, Type> arguments = new HashMap<>();
        Stream.concat(Stream.ofNullable(direct.getGenericSuperclass()), Stream.of(direct.getGenericInterfaces()))
                .filter(parent -> GenericType.classOf(parent) == GenericType.classOf(sealed))
                .map(GenericType::argumentsOf)
                .forEach(passed -> {
                    for (int index = 0; index < passed.size(); index++) {
                        arguments.put(passed.get(index), given.get(index));
                    }
                });
        return GenericType.resolved(new GenericType(direct, List.<Type>of(direct.getTypeParameters())), arguments);
    }

    /** Returns the name under which a case is stored. It is the simple name, which a shrinker may have removed. */
    static String nameOf(Class<?> type) {
        String name = type.getName();
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }
}
