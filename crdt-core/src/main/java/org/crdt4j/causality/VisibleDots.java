// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.crdt4j.annotation.InternalApi;

/**
 * Tells which dots identify the visible value of the store under a key.
 *
 * @param <S> the store of a key
 */
@InternalApi
@FunctionalInterface
public interface VisibleDots<S> {

    /** Passes on the visible dots of a store. */
    void forEach(S store, DotConsumer action);

    /** Passes on how they differ between two versions of a store. A dot that stays may be passed to both consumers. */
    default void forEachChanged(S before, S after, DotConsumer gone, DotConsumer added) {
        forEach(before, gone);
        forEach(after, added);
    }
}
