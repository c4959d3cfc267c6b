// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.proxy;

/**
 * The faults of messages in transit. Each direction of each connection has its own random numbers from the seed; since timing determines
 * which message gets which number, a run is not exactly repeatable.
 *
 * @param seed selects the affected messages
 * @param lost the share of messages that never arrives, from 0 to 1
 * @param twice the share that arrives a second time, a little later
 * @param overtaken the share that arrives after some later messages
 */
public record FrameFaults(long seed, double lost, double twice, double overtaken) {

    /** No faults: every message arrives once and in order. */
    public static final FrameFaults NONE = new FrameFaults(0, 0, 0, 0);

    /** Validates the shares. */
    public FrameFaults {
        if (!isPart(lost) || !isPart(twice) || !isPart(overtaken)) {
            throw new IllegalArgumentException(
                    "shares must be from 0 to 1: lost " + lost + ", twice " + twice + ", overtaken " + overtaken);
        }
    }

    private static boolean isPart(double part) {
        return part >= 0 && part <= 1;
    }

    /** Returns the same shares with another seed. */
    public FrameFaults withSeed(long newSeed) {
        return new FrameFaults(newSeed, lost, twice, overtaken);
    }

    /**
     * Counts of messages.
     *
     * @param messages all messages received
     * @param lost messages that were not forwarded
     * @param twice messages that were forwarded twice
     * @param overtaken messages that were held back
     */
    public record Counts(long messages, long lost, long twice, long overtaken) {

        /** All counts are 0. */
        public static final Counts NONE = new Counts(0, 0, 0, 0);

        /**
         * Adds other counts.
         *
         * @return the sums
         */
        public Counts plus(Counts other) {
            return new Counts(
                    messages + other.messages, lost + other.lost, twice + other.twice, overtaken + other.overtaken);
        }
    }
}
