// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import java.util.Set;
import java.util.stream.Stream;

/**
 * The queries that all sets share, state-based or operation-based.
 *
 * @param <E> the elements
 */
public interface ReadableSet<E> {

    /** Returns whether an element is in the set. */
    boolean contains(Object element);

    /** Returns the number of elements. */
    int size();

    /**
     * Returns the elements.
     *
     * @return a read-only live view
     */
    Set<E> elements();

    /**
     * Returns the current elements.
     *
     * @return an immutable snapshot
     */
    Set<E> value();

    /**
     * Returns the current elements as a stream, in any order. The set may be changed while the stream is in use.
     *
     * @since 3.0.0
     */
    default Stream<E> stream() {
        return value().stream();
    }
}
