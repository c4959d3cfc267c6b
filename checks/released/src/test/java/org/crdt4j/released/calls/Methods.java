// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.crdt.Delta;
import org.crdt4j.events.Arrival;

/** Finds the released methods of an object for which there are {@link Arguments}, in the same order on each version. */
final class Methods {
    /* These depend on hash codes or random identities, or belong to the exchange, which a pair does itself. */
    private static final Pattern LEFT_OUT = Pattern.compile(
            "hashCode|toString|fork|crdtType|observe|reportDeletion|validate|join|receive.*|takeUnsent|spliterator|parallelStream");

    private static final Pattern OPERATION = Pattern.compile(".*Operation|Add|Assign");
    private static final Pattern WRITE =
            Pattern.compile("(add|put|set|update|order|upkeep|undo|remove).*|at|accept|create|save");

    private final Set<String> api;
    private final boolean isVaried;
    private final Map<Class<?>, List<Method>> known = new HashMap<>();
    private final Map<Method, Boolean> writing = new HashMap<>();

    Methods(Set<String> api, boolean isVaried) {
        this.isVaried = isVaried;
        this.api = api;
    }

    List<Method> of(Class<?> type) {
        return known.computeIfAbsent(type, _ -> {
            Map<String, Method> found = new TreeMap<>();
            for (Method method : type.getMethods()) {
                if (!Modifier.isStatic(method.getModifiers())
                        && !LEFT_OUT.matcher(method.getName()).matches()
                        && !savesBytes(method)
                        && !waits(method)
                        && isReleased(type, signatureOf(method))) {
                    Method declared = withGenericTypes(type, method);
                    if (Arguments.existFor(declared, isVaried) && declared.trySetAccessible()) {
                        found.put(signatureOf(method), declared);
                    }
                }
            }
            return List.copyOf(found.values());
        });
    }

    private static boolean savesBytes(Method method) {
        return method.getName().equals("save") && method.getReturnType() == byte[].class;
    }

    private static boolean waits(Method method) {
        return List.of(method.getExceptionTypes()).contains(InterruptedException.class);
    }

    static String signatureOf(Method method) {
        return Stream.of(method.getParameterTypes())
                .map(Class::descriptorString)
                .collect(Collectors.joining("", method.getName() + "(", ")"));
    }

    /* A method may have moved to another supertype since its release. */
    private boolean isReleased(Class<?> type, String signature) {
        return type != null
                && (api.contains(type.getName() + "#" + signature)
                        || isReleased(type.getSuperclass(), signature)
                        || Stream.of(type.getInterfaces()).anyMatch(each -> isReleased(each, signature)));
    }

    /* A bridge method has no generic types. */
    private static Method withGenericTypes(Class<?> type, Method method) {
        if (type == null || !method.isBridge()) {
            return method;
        }
        return Stream.of(type.getDeclaredMethods())
                .filter(each -> !each.isBridge() && signatureOf(each).equals(signatureOf(method)))
                .findAny()
                .orElseGet(() -> withGenericTypes(type.getSuperclass(), method));
    }

    static boolean makesOperation(Method method) {
        return OPERATION.matcher(method.getReturnType().getSimpleName()).matches();
    }

    List<Method> writesAmong(List<Method> methods) {
        return methods.stream()
                .filter(method -> writing.computeIfAbsent(method, Methods::writes))
                .toList();
    }

    /** Returns whether a method probably adds content. Such methods are drawn more often, so that objects do not stay empty. */
    static boolean writes(Method method) {
        Class<?> result = method.getReturnType();
        return WRITE.matcher(method.getName()).matches()
                || (method.getParameterCount() > 0
                        && (result == void.class || result == Arrival.class || Delta.class.isAssignableFrom(result)));
    }

    /** Calls a method, and throws what it throws. An error, such as a missing method, ends the comparison. */
    static Object invoke(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException | IllegalArgumentException failure) {
            if (failure instanceof InvocationTargetException && failure.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            // If the method itself passes null to reflection, the JDK reports that as a wrong argument of this call.
            if (failure.getCause() instanceof NullPointerException thrown && hasPassed(thrown, method)) {
                throw thrown;
            }
            throw new AssertionError("The call of " + method + " has failed.", failure);
        }
    }

    private static boolean hasPassed(Throwable thrown, Method method) {
        return Stream.of(thrown.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method.getName()));
    }
}
