// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.message.BatchLimits;

/**
 * What a replica keeps about single events, apart from their effect on the objects. Guarded by the replica's lock.
 *
 * @param index the latest event of each origin on each object
 * @param recent the latest pushes, which can be sent again
 * @param early the pushes that wait for their predecessors
 * @param atomic the events that changed several objects
 */
public record EventHistory(ChangeIndex index, RecentEvents recent, EarlyEvents early, AtomicEvents atomic) {

    EventHistory(BatchLimits limits) {
        this(
                new ChangeIndex(),
                new RecentEvents(limits.recentEvents(), limits.recentBytes()),
                new EarlyEvents(),
                new AtomicEvents(AtomicEvents.MAX_EVENTS));
    }
}
