// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.List;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/** The spaces of a round. Their constants are their names. */
public enum SpaceName {
    /* Every process writes these. */
    SHARED_1,
    SHARED_2,
    SHARED_3,

    /** The access of each user changes. */
    GUARDED,

    /** The check deletes this space repeatedly. */
    DELETED,

    /** Clients may only read it. */
    READ_ONLY,

    /** Clients may not read it. */
    SECRET,

    /** Only uploads that exceed a message are written to it. */
    LARGE,

    /** Clients write values to it that the server refuses, and remove them again. */
    REFUSING,

    /** Upload rules, initial content, expiry and held-back values meet in it; see {@link Orders}. The access of each user changes. */
    ORDERS,
    /** Only imports are written to it, so no later change helps a process that has missed one. */
    IMPORTED;

    public static final List<SpaceName> SHARED = List.of(SHARED_1, SHARED_2, SHARED_3);

    /** The spaces that get random changes. */
    public static final List<SpaceName> BUSY =
            List.of(SHARED_1, SHARED_2, SHARED_3, GUARDED, DELETED, READ_ONLY, SECRET);

    /** Returns whether no client may ever write it. */
    public boolean refusesClients() {
        return this == READ_ONLY || this == SECRET;
    }

    /** Returns whether a client may have to drop its unsent changes. */
    public boolean mayLeaveDevices() {
        return this == GUARDED || this == ORDERS || this == DELETED;
    }

    public Space in(Spaces spaces) {
        return spaces.space(name());
    }
}
