// SPDX-License-Identifier: Apache-2.0
/**
 * Moves the rights of bounded counters to the replica that needs them. The counter itself, and its transfers, are in
 * {@code org.crdt4j.counter}.
 *
 * <p>{@code RightsRequests.round} asks the richest replicas and waits, for {@code take} and {@code requestRights}. An
 * {@code Allotment} divides the rights among the threads that wait, and chooses the replicas to ask. As upkeep
 * after each message, {@code RightsRequests} answers the requests of others and wakes the waiting threads.
 *
 * <p>{@code Reclaiming} takes the rights of a replica that is gone, for {@code Replica.reclaimRights}, and logs overdrafts.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A request is an element of an {@code InternalSet}, so it needs no message of its own and passes through replicas that do not
 *       know requests.
 *   <li>On request, only the owner of rights gives them away, by an ordinary transfer. A lost or repeated request never takes a counter below 0.
 *   <li>A request names the one replica that is to answer it.
 *   <li>A request that has expired or whose author is retired is ignored, since the rights would be lost.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.rights;

import org.jspecify.annotations.NullMarked;
