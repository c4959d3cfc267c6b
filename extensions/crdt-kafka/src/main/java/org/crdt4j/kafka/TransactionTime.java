// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.concurrent.TimeUnit;

/**
 * The time that a transaction gets. It is short at first, since the open transaction of a killed process blocks the readers of its
 * partition. Under a quota, all short attempts of a large transaction would fail, so the time grows until one succeeds.
 */
record TransactionTime(int millis) {

    static final TransactionTime FIRST = new TransactionTime(Clients.ATTEMPT_MILLIS);

    /* This is below the default of the brokers' transaction.max.timeout.ms. */
    static final TransactionTime LONGEST = new TransactionTime(600_000);

    private static final int GROWTH = 4;

    /** Returns the time for one request, which leaves time to repeat it. */
    int requestMillis() {
        return millis / 2;
    }

    /**
     * Returns the time for the next attempt. The duration of the failed one decides, and not its exception: if the broker aborts a slow
     * transaction, the producer only learns that it is fenced.
     */
    TransactionTime afterFailure(long spentNanos) {
        return TimeUnit.NANOSECONDS.toMillis(spentNanos) < requestMillis()
                ? this
                : new TransactionTime(Math.min(LONGEST.millis, GROWTH * millis));
    }
}
