// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.platform.PerClass;

/** Protects hash tables against keys that were chosen to collide. */
public final class Collisions {

    /* A hash table finds a key among n with the same hash in O(log n) if all have the same Comparable class, as strings and numbers do.
     * Otherwise it takes O(n), and O(n^2) to build the table. Lists and records with equal hashes are easy to construct. */

    /** The maximum number of keys with the same hash if they are not Comparable. */
    static final int MAX_EQUAL_HASHES = 1_024;

    private static final PerClass<Boolean> IS_ORDERED = new PerClass<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Arrays.stream(type.getGenericInterfaces()).anyMatch(implemented -> isOrderOf(type, implemented));
        }
    };

    private Collisions() {}

    /** Throws a {@link LimitExceededException} if building a hash table of these keys would take excessively long. */
    public static void check(Collection<?> keys) {
        if (isExcessive(keys)) {
            throw refusal();
        }
    }

    static LimitExceededException refusal() {
        return new LimitExceededException("more than " + MAX_EQUAL_HASHES
                + " keys or elements with the same hash code: give their class a better hashCode,"
                + " or use a string or a Comparable record in their place");
    }

    /** Returns whether building a hash table of these keys would take excessively long. */
    static boolean isExcessive(Collection<?> keys) {
        if (keys.size() <= MAX_EQUAL_HASHES || isOrdered(keys)) {
            return false;
        }
        int[] hashes = keys.stream().mapToInt(Object::hashCode).sorted().toArray();
        int equal = 1;
        for (int index = 1; index < hashes.length; index++) {
            equal = hashes[index] == hashes[index - 1] ? equal + 1 : 1;
            if (equal > MAX_EQUAL_HASHES) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a hash table keeps keys of a class in order if they have the same hash code. */
    public static boolean isOrdered(Class<?> type) {
        return IS_ORDERED.get(type);
    }

    static boolean isOrdered(Collection<?> keys) {
        Class<?> type = keys.iterator().next().getClass();
        if (!isOrdered(type)) {
            return false;
        }
        for (Object key : keys) {
            if (key.getClass() != type) {
                return false;
            }
        }
        return true;
    }

    /* A hash table uses the order of a class only if it is declared as Comparable to itself. */
    private static boolean isOrderOf(Class<?> type, Type implemented) {
        return implemented instanceof ParameterizedType order
                && order.getRawType() == Comparable.class
                && order.getActualTypeArguments()[0] == type;
    }
}
