// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.List;

/**
 * An immutable lattice value: one change, several changes, or a whole state, which is the change since the beginning.
 *
 * <p>Deltas may be lost, duplicated, reordered and grouped in transit; {@code join} is associative, commutative and idempotent.
 *
 * @param <D> the kind of delta
 */
public interface Delta<D extends Delta<D>> {

    /** Returns the least upper bound of both deltas. */
    D join(D other);

    /**
     * Returns whether this delta is empty.
     *
     * @return whether joining it never changes anything
     */
    boolean isBottom();

    /**
     * Divides this delta into smaller ones whose join is this one, so that a large state can be sent and stored in parts.
     *
     * @return two smaller deltas; an empty list if this delta cannot be divided, which is the default
     */
    default List<D> halves() {
        return List.of();
    }
}
