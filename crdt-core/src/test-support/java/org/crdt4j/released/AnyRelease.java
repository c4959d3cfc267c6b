// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedDocument;

/** Calls the methods whose name, place or result differs between releases, for programs that also run on old jars. */
public final class AnyRelease {

    private AnyRelease() {}

    /** Sets the replica ID, and returns the builder. */
    public static ReplicaBuilder withId(ReplicaBuilder builder, ReplicaId id) {
        return find(builder, "id", id).isPresent()
                ? (ReplicaBuilder) call(builder, "id", id)
                : builder.parts().id(id);
    }

    /** Changes a record, or creates it from its defaults. */
    public static <R extends Record> void updateOrCreate(
            ReplicatedDocument document, Class<R> type, UnaryOperator<R> change) {
        if (find(document, "update", type, change).isPresent()) {
            call(document, "update", type, change);
        } else {
            document.updateOrCreate(type, change);
        }
    }

    /** Calls a method by its name alone, so that its result may have any class. */
    private static Object call(Object target, String name, Object... arguments) {
        try {
            return find(target, name, arguments).orElseThrow().invoke(target, arguments);
        } catch (InvocationTargetException failure) {
            switch (failure.getCause()) {
                case RuntimeException thrown -> throw thrown;
                case Error thrown -> throw thrown;
                default -> throw new IllegalStateException(failure);
            }
        } catch (IllegalAccessException failure) {
            throw new LinkageError(failure.getMessage(), failure);
        }
    }

    private static Optional<Method> find(Object target, String name, Object... arguments) {
        return Arrays.stream(target.getClass().getMethods())
                .filter(method -> method.getName().equals(name) && accepts(method.getParameterTypes(), arguments))
                .findFirst();
    }

    private static boolean accepts(Class<?>[] parameters, Object... arguments) {
        return parameters.length == arguments.length
                && (arguments.length == 0 || parameters[0].isInstance(arguments[0]));
    }
}
