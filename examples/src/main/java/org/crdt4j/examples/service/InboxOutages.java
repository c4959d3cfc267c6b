// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Lets no order time out for one timeout after a long outage of the inbox. The shop and the bank could not add their events
 * either, and send them again at different moments. So an empty queue does not show yet that an order is unpaid. Thread-safe.
 */
public final class InboxOutages {

    private static final Logger LOGGER = System.getLogger(InboxOutages.class.getName());

    private final Duration harmless;
    private final Duration timeout;
    private final InstantSource clock;
    private @Nullable Instant downSince;
    private volatile Instant waitsUntil = Instant.MIN;

    /**
     * Begins without an outage.
     *
     * @param harmless the longest outage after which events still count as punctual
     */
    public InboxOutages(Duration harmless, Duration timeout, InstantSource clock) {
        this.harmless = harmless;
        this.timeout = timeout;
        this.clock = clock;
    }

    /** Notes that a read of the inbox, which began at a time, has failed. */
    public synchronized void failed(Instant asked) {
        if (downSince == null) {
            downSince = asked;
        }
    }

    /** Notes that the inbox could be read. */
    public synchronized void answered() {
        Instant now = clock.instant();
        if (downSince != null && downSince.plus(harmless).isBefore(now)) {
            waitsUntil = now.plus(timeout);
            LOGGER.log(
                    Level.INFO,
                    "the inbox was down since " + downSince + ". Send the missing events before " + waitsUntil
                            + ". Until then no order times out, and orders behind an overdue one can wait");
        }
        downSince = null;
    }

    /** {@return the given time for an upkeep, or an earlier one if an order would time out too soon after an outage} */
    public Instant limit(Instant complete, Checkout checkout) {
        return clock.instant().isBefore(waitsUntil)
                ? checkout.nextTimeout().filter(complete::isAfter).orElse(complete)
                : complete;
    }
}
