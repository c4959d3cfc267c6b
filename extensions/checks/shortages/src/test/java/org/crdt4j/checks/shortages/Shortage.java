// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.concurrent.TimeUnit;

/** The ways in which a greedy request takes all of the heap or all threads, and then fails. */
enum Shortage {
    /** The request ends at its first error, so other threads fail only if they allocate just then. */
    FREED_AT_ONCE(0),
    /** The request holds the heap for a second. Other threads share what their own garbage frees, so they fail in the middle of their work. */
    HELD(1_000),
    /** The request also takes whatever becomes free in that second, so even the handlers of errors find no heap. */
    HELD_AND_REFILLED(1_000),
    /** No thread can start for three seconds. */
    NO_THREADS(3_000);

    private final long nanos;

    Shortage(long millis) {
        this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Takes the heap or the threads of this process, and frees them again. */
    void cause() {
        if (this == NO_THREADS) {
            ThreadLimit.holdFor(nanos);
        } else {
            new GreedyRequest(this == HELD_AND_REFILLED).holdFor(nanos);
        }
    }
}
