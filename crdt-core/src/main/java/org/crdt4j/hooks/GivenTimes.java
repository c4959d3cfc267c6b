// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.hooks;

import java.time.Instant;
import java.time.temporal.ChronoField;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.HybridTimestamp;

/** The timestamps of writes to which the application has passed a time. */
@InternalApi
public final class GivenTimes {

    /* A given time has its microseconds in the counter, at every 64th value. The values between them are left to the removals of
     * replicas, which compaction has to tell from given ones. */
    private static final int COUNTS_OF_A_MICROSECOND = 64;

    private GivenTimes() {}

    /**
     * Returns the timestamp of a write to which the application has passed a time, to the microsecond.
     *
     * @throws IllegalArgumentException if the time does not fit
     */
    public static HybridTimestamp timeOf(Instant given) {
        int micros = given.get(ChronoField.MICRO_OF_SECOND) % 1_000;
        return HybridTimestamp.of(HybridTimestamp.of(given).millis(), micros * COUNTS_OF_A_MICROSECOND);
    }

    /** Returns whether {@link #timeOf} may have made a timestamp. */
    public static boolean mayBeGiven(HybridTimestamp time) {
        return time.counter() % COUNTS_OF_A_MICROSECOND == 0;
    }
}
