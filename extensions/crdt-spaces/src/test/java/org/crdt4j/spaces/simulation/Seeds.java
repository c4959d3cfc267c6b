// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import org.crdt4j.house.Scale;

/**
 * The seeds that a simulation runs: one with {@code -Dcrdt4j.seed=7}, or a range with {@code -Dcrdt4j.seeds=100-199}.
 *
 * @param areChosen whether a property has named them
 */
record Seeds(long first, long last, boolean areChosen) {

    /** Returns the chosen seeds, or else those of {@link Scale#seeds}. */
    static Seeds orScaled(int count) {
        Long only = Long.getLong("crdt4j.seed");
        String range = System.getProperty("crdt4j.seeds");
        if (only != null) {
            return new Seeds(only, only, true);
        } else if (range != null) {
            String[] ends = range.split("-", 2);
            return new Seeds(Long.parseLong(ends[0]), Long.parseLong(ends[1]), true);
        }
        long[] scaled = Scale.seeds(count);
        return new Seeds(scaled[0], scaled[scaled.length - 1], scaled[0] != 0);
    }

    int count() {
        return Math.toIntExact(last - first + 1);
    }

    boolean isSingle() {
        return areChosen && first == last;
    }
}
