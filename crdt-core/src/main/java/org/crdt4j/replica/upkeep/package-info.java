// SPDX-License-Identifier: Apache-2.0
/**
 * The one interface for work that a replica does by itself: after a write, after a message, before {@code deltasSince}, or at intervals.
 *
 * <p>A feature implements the methods of {@code Upkeep} that it needs, and is listed in the constructor of {@code ReplicaWiring}. Features
 * that follow writes are also in a second, shorter list there, so that an update pays for no others.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The paths of a write and of a message call the interface, and name none of its users.
 *   <li>Upkeep runs under the replica's lock, when the change that it follows is complete. It may make events of its own, which no
 *       upkeep follows.
 *   <li>The order is that of the list. The journal is last, so that a snapshot has what the others have changed.
 *   <li>There is no thread and no timer. Periodic work runs when the transport asks for a digest, and with the ticks of a node.
 *       Without either, {@code Unattended} runs that of compaction after changes.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.upkeep;

import org.jspecify.annotations.NullMarked;
