// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.systems;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.openjdk.jol.util.ObjectUtils;
import org.openjdk.jol.vm.VM;

/**
 * Counts the heap that an object reaches, without what the whole JVM shares. A replica refers to the common pool. While that pool has a
 * worker, JOL's own walk goes on to all threads, and so to the other nodes of a test.
 */
final class OwnHeap {

    private OwnHeap() {}

    /** Returns the bytes that the root reaches and the other object does not. */
    static long of(Object root, Object leftOut) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.addAll(List.of(root, leftOut, ForkJoinPool.commonPool()));
        visit(leftOut, seen);
        return visit(root, seen);
    }

    private static long visit(Object root, Set<Object> seen) {
        Deque<Object> open = new ArrayDeque<>(List.of(root));
        long bytes = 0;
        while (!open.isEmpty()) {
            Object next = open.remove();
            bytes += VM.current().sizeOf(next);
            partsOf(next)
                    .filter(part -> part != null && !isShared(part) && seen.add(part))
                    .forEach(open::add);
        }
        return bytes;
    }

    private static boolean isShared(Object part) {
        return part instanceof Thread || part instanceof Class || part instanceof ClassLoader;
    }

    private static Stream<Object> partsOf(Object whole) {
        if (whole instanceof Object[] elements) {
            return Arrays.stream(elements);
        }
        return Stream.<Class<?>>iterate(whole.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive())
                .map(field -> ObjectUtils.value(whole, field));
    }
}
