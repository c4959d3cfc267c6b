// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

/** The answer to an event. A consumer can go on with its next event after each of them. */
public enum Arrival {
    /** The event is recorded. Two replicas that get it at once both answer this, and it still counts once. */
    NEW,
    /**
     * This replica already has the event, or a newer one that replaces it. If a case, post, order or delivery comes again
     * with an earlier time, that event takes its place, so that the order of arrival does not matter.
     */
    REPEATED,
    /** The event is not recorded, because it is older than the {@link Lateness} allows. */
    TOO_LATE,
    /** The event is not recorded, because its time is too far in the future. */
    TOO_FAR_AHEAD
}
