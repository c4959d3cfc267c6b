// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

/**
 * The events that all handles of one object have refused at this replica, since it was opened or its space or shard
 * was loaded. Alert if a number grows.
 *
 * @param tooLate how often the answer was {@link Arrival#TOO_LATE}
 * @param tooFarAhead how often it was {@link Arrival#TOO_FAR_AHEAD}
 */
public record RefusedEvents(long tooLate, long tooFarAhead) {}
