// SPDX-License-Identifier: Apache-2.0
/**
 * Turns local changes into events.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code Admission} rejects a value that could not be sent, before anything changes.
 *   <li>{@code ReplicaLock.changing} runs each change, local or from a peer. Afterwards it calls listeners and sinks, and forces the
 *       storage.
 *   <li>{@code ObjectLookup} finds the object for a name and a type.
 *   <li>{@code Updates} runs the mutators, applies and stores the delta, and ends each event in {@code commit}. Peers get a push, or a
 *       digest if the event is too large or must not be pushed.
 *   <li>A {@code Draft} collects the changes of a transaction on copies of the objects.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>An update is one event, with all numbers that its mutators allocate. Nothing else allocates a number while they run.
 *   <li>If the mutators of a single object throw, their earlier changes stay and are sent. A transaction that throws changes nothing.
 *   <li>Content that cannot be encoded is withdrawn, since it could never be sent.
 *   <li>An update that can be neither committed nor withdrawn stops the replica. {@code Updates.end} checks that for all of them.
 *   <li>Most updates take {@code Updates.updateSmall}, which encodes nothing unless a storage or a sink needs it. Keep it free of
 *       further allocations.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.write;

import org.jspecify.annotations.NullMarked;
