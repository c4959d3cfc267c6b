// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.concurrent.TimeUnit;

/** The ways in which a greedy request takes all of the heap, and then fails. */
enum Shortage {
    /** The request ends at its first error, so other threads fail only if they allocate just then. */
    FREED_AT_ONCE(0, false),
    /** The request holds the heap for a second. Other threads share what their own garbage frees, so they fail in the middle of their work. */
    HELD(1_000, false),
    /** The request also takes whatever becomes free in that second, so even the handlers of errors find no heap. */
    HELD_AND_REFILLED(1_000, true);

    private final long nanos;
    private final boolean refills;

    Shortage(long millis, boolean refills) {
        this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        this.refills = refills;
    }

    /** Takes the heap of this process, and frees it again. */
    void cause() {
        new GreedyRequest(refills).holdFor(nanos);
    }
}
