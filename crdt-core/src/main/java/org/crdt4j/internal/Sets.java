// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.HashSet;
import java.util.Set;

/** Operations on sets that return a new one. */
public final class Sets {

    private Sets() {}

    public static <E> Set<E> union(Set<E> one, Set<E> other) {
        Set<E> union = new HashSet<>(one);
        union.addAll(other);
        return union;
    }
}
