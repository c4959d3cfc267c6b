// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Test;

class ReceivedTest {

    private static final ReplicaId AUTHOR = ReplicaId.of(1);
    private static final long PASTE = 1_000_000;

    private final Received received = new Received();

    /** A text of a million characters is asked for in one question, not character by character. */
    @Test
    void whatWasReceived_isToldOfConsecutiveEventsAtOnce() {
        DotCover seen = received.or(new MutableCausalContext());
        assertEquals(PASTE, seen.alikeUntil(AUTHOR, 1, PASTE));
        received.fill(AUTHOR, 10);
        assertEquals(10, seen.alikeUntil(AUTHOR, 1, PASTE));
        assertEquals(PASTE, seen.alikeUntil(AUTHOR, 11, PASTE));
        assertEquals(PASTE, DotCover.NONE.alikeUntil(AUTHOR, 1, PASTE));
    }
}
