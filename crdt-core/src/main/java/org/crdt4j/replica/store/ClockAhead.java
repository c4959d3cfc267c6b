// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.concurrent.TimeUnit;

/**
 * The last time of a peer that has arrived more than {@code maxSkew} ahead. Either that clock is fast, or this one is slow. Guarded by the
 * replica's lock.
 *
 * @param millis the time of the peer
 * @param at the ticker at its arrival
 */
record ClockAhead(long millis, long at) {

    /* A peer does not say when its clock is corrected. It only stops sending such times. */
    private static final long MEMORY_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Returns whether that clock, counted on by the ticker, is still beyond a time. */
    boolean isBeyond(long limitMillis, long now) {
        return now - at < MEMORY_NANOS && millis > limitMillis - TimeUnit.NANOSECONDS.toMillis(now - at);
    }
}
