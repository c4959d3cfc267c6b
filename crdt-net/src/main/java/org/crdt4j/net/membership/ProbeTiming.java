// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

/**
 * The intervals and timeouts of the membership protocol, in nanoseconds.
 *
 * @param period the interval between two probes on a healthy node
 * @param timeout how long a member may take to answer before others are asked to ping it; less than the period
 * @param suspicion the shortest suspicion timeout among up to ten members, in periods; grows with the logarithm of their number
 * @param forget how long a dead or departed member is remembered
 */
public record ProbeTiming(long period, long timeout, int suspicion, long forget) {
    /** How many peers are asked to ping a member that has not answered. */
    static final int RELAYS = 3;

    /** How many confirmations by other nodes reduce the suspicion timeout to the shortest. */
    static final int CONFIRMATIONS = 3;

    /** The longest suspicion timeout, as a multiple of the shortest. */
    static final int LONGEST = 3;

    private static final int GOSSIPS_A_PERIOD = 5;
    private static final int PERIODS_A_CHECK = 20;
    private static final int RUMOURS_A_PERIOD = 10;
    private static final int PERIODS_OF_STANDSTILL = 2;
    private static final int PERIODS_OF_SILENCE = 6;
    private static final int PERIODS_A_REDIAL = 2;
    private static final int MAX_PERIODS_A_REDIAL = 40;

    /** Checks that a member has time to answer. */
    public ProbeTiming {
        if (timeout <= 0 || period < 2 * timeout || suspicion < 1 || forget < period) {
            throw new IllegalArgumentException("a member must have time to answer: period " + period + " ns, timeout "
                    + timeout + " ns, suspicion " + suspicion + " periods, remembered for " + forget + " ns");
        }
    }

    /**
     * How long a relay waits for an answer before it reports that there is none; the report must arrive within the period of the requesting
     * node.
     */
    long relayTimeout() {
        return timeout * 3 / 4;
    }

    /** The interval between two rounds of gossip, while there are changes to send. */
    long gossip() {
        return period / GOSSIPS_A_PERIOD;
    }

    /** The interval between two comparisons of the whole table with a peer. */
    long check() {
        return period * PERIODS_A_CHECK;
    }

    /** How long a link may stall before it is replaced, where hardly any other node has a link to the member. */
    long standstill() {
        return period * PERIODS_OF_STANDSTILL;
    }

    /** The silence after which a peer is probed before its turn. */
    long longSilence() {
        return period * PERIODS_OF_SILENCE;
    }

    /** How long it may take to restore such a link, unless a longer silence has ended recently. */
    long redial() {
        return period * PERIODS_A_REDIAL;
    }

    /** The upper limit of that time. */
    long longestRedial() {
        return period * MAX_PERIODS_A_REDIAL;
    }

    /** The pause between two answers that contain a whole table with this many members. */
    long table(int members) {
        return members * period / RUMOURS_A_PERIOD;
    }

    /** The shortest suspicion timeout among this many members. */
    long shortestSuspicion(int members) {
        return (long) (suspicion * period * Math.max(1, Math.log10(members)));
    }
}
