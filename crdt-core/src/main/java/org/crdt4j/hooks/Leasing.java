// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.hooks;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotStore;

/** The leases that an object measures outside of its state. A copy of the state alone would begin them again. */
@InternalApi
public interface Leasing {

    /**
     * Counts the leases of stored entries, which were just joined, from the times of their writes.
     *
     * @param known the writes that this object had before, whose leases stay as they are
     */
    void resumeLeases(DotStore<?> stored, DotCover known, long nowMillis);

    /**
     * Gives the entries of another object of the same type, which was just joined, the rest of the leases that they have there.
     *
     * @param known the writes that this object had before, whose leases stay as they are
     */
    void continueLeases(Leasing other, DotCover known);

    /** Lets a plain object report a portion of the entries whose leases have ended, and which the join has not overwritten. */
    void afterJoin();

    /** Forgets all leases, since the object was emptied. */
    void forgetLeases();

    /** Checks that exactly the entries of the store have leases. */
    void checkInvariants();
}
