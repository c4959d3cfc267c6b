// SPDX-License-Identifier: Apache-2.0
/**
 * Classes for services whose events come late, twice and at any replica: {@link org.crdt4j.events.LatestValues}, {@link
 * org.crdt4j.events.Cases}, {@link org.crdt4j.events.Feed} and {@link org.crdt4j.events.Stock}.
 *
 * <p>Each event has an ID, which is a string that is not empty, and a time of its own. The {@link
 * org.crdt4j.events.Lateness} decides whether it is recorded, and the {@link org.crdt4j.events.Arrival} tells the caller.
 * Any order and repetition of the recorded events gives the same result. A periodic call of {@code upkeep} forgets old
 * events and runs the due {@linkplain org.crdt4j.events.Action actions}. Memory stays flat without a setting of the replica.
 * {@link org.crdt4j.events.ConsumerProgress} keeps the upkeep from deciding while events wait in a queue.
 *
 * <p>The upkeep drops data at all replicas, so it checks the clock. A device drops only by the time that its server has
 * told it. A node whose clock is far from those of its peers neither drops nor decides by the time, and logs that.
 *
 * <p>An instance of the four classes is a handle of one named object. It holds no data, keeps no space or shard loaded, and need not be
 * closed. It uses the clock of the replica. A read-only view, such as a past version of a space, has no clock: it shows
 * all that the upkeep has not dropped, and nothing in it is overdue.
 * <p>The reasons for the design are in docs/internals/design/events.md.
 */
@NullMarked
package org.crdt4j.events;

import org.jspecify.annotations.NullMarked;
