// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

/** How long the store waits before it listens again, in milliseconds. A pause doubles while its cause lasts, and success resets it. */
final class ListeningPauses {
    private static final long FIRST_RETRY = 200;
    private static final long LONGEST_RETRY = 2_000;
    private static final long FIRST_YIELD = 5_000;
    private static final long LONGEST_YIELD = 600_000;

    private long nextRetry = FIRST_RETRY;
    private long nextYield = FIRST_YIELD;

    /** Returns the pause after a connection broke or could not be made. */
    long afterFailure() {
        long pause = nextRetry;
        nextRetry = Math.min(2 * pause, LONGEST_RETRY);
        return pause;
    }

    /** Returns the pause after the connection was given back because the pool had no other. */
    long afterYielding() {
        long pause = nextYield;
        nextYield = Math.min(2 * pause, LONGEST_YIELD);
        return pause;
    }

    void connected() {
        nextRetry = FIRST_RETRY;
    }

    /** Records that the pool has served another thread while the store was listening. */
    void poolHadSpare() {
        nextYield = FIRST_YIELD;
    }
}
