// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.function.Consumer;

/**
 * One call of a mutator. It returns its delta, so that nothing has to collect it.
 *
 * @param <T> the live object
 * @param <D> its deltas
 */
@FunctionalInterface
public interface Mutator<T, D> extends Consumer<T> {

    /** Changes the object, and returns the delta. */
    D change(T live);

    @Override
    default void accept(T live) {
        change(live);
    }
}
