// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.Set;

/**
 * The application's choice to forget the traces of removed data.
 *
 * @param millis how long the traces stay at least
 * @param isByAgeAlone false if some traces also wait for every known replica, as {@code compactionPatience} has promised
 * @param expiring the prefixes of the objects that have a time to live
 */
public record ForgetAfter(long millis, boolean isByAgeAlone, Set<String> expiring) {

    /* A trace gets its age at the next milestone, and goes at the first one after the time. So it stays up to a quarter longer. */
    private static final int MILESTONES = 8;

    boolean hasTimeToLive(String object) {
        return expiring.stream().anyMatch(object::startsWith);
    }

    /** Returns the time between two milestones. */
    long step() {
        return Math.max(1, millis / MILESTONES);
    }
}
