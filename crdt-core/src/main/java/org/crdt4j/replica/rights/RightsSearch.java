// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.rights;

import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A call of the application that needs rights. It takes rounds until it has them, or the stock or its time has run out. Used by one thread. */
public final class RightsSearch {

    private static final long LONGEST_ROUND_NANOS = 1_000_000_000;
    private static final int MIN_ROUNDS = 4;

    enum State {
        OPEN,
        FOUND,
        SOLD_OUT,
        TIMED_OUT
    }

    final String counter;
    final BigInteger amount;
    State state = State.OPEN;

    /* After a round without success, the search asks all owners at once. */
    boolean asksAll;

    private long round;
    private long left;

    public RightsSearch(String counter, long amount, Duration timeout) {
        this.counter = counter;
        this.amount = BigInteger.valueOf(amount);
        left = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        round = Math.max(1, Math.min(LONGEST_ROUND_NANOS, left / MIN_ROUNDS));
    }

    /** Returns a search whose round takes no time. Unlike one whose time is over, it leaves the shares of waiting calls alone. */
    public static RightsSearch withoutRequests(String counter, long amount) {
        RightsSearch search = new RightsSearch(counter, amount, Duration.ofNanos(1));
        search.round = 0;
        return search;
    }

    /** Returns the length of the next round, in nanoseconds. */
    long nextRound() {
        return Math.min(round, left);
    }

    void spend(long nanos) {
        left = Math.max(0, left - nanos);
    }

    public boolean hasTime() {
        return left > 0;
    }

    public boolean isOver() {
        return state != State.OPEN;
    }

    public boolean hasSucceeded() {
        return state == State.FOUND;
    }

    public boolean isSoldOut() {
        return state == State.SOLD_OUT;
    }
}
