// SPDX-License-Identifier: Apache-2.0
/**
 * Decides under which replica ID a replica makes its events, and ends replica IDs that are no longer used.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code RetirementCoordinator} retires other replicas: finally for an operator, provisionally for a node. It gives this one a new replica ID if it was retired, or if another
 *       replica has its replica ID. The table of retirements is in {@code store}, since versions are shortened by it.
 *   <li>{@code Handover} passes the ID of a replica without storage to a successor, for the public {@code Succession}.
 *       {@code UnusedReplicaIds} retires those that find no successor, and {@code MemberReplicaIds} says which member has which.
 *   <li>{@code ForkGuard} sees each message first. It compares the message's stamp with the {@code Openings} in {@code store}, and so finds
 *       a replica that has made other events under numbers that peers know, as after a restored backup. If these are its own
 *       {@code UnconfirmedEvents}, {@code Renaming} moves them to a new replica ID. Any other fork is refused.
 * </ul>
 *
 * <p>An event of a replica with a storage is <i>unconfirmed</i> at first. It is <i>confirmed</i> when a peer has it or is about to get it, and is
 * <i>moved</i> if a peer has another event under its number. For example, a backup of replica A ends with A:5, and its peers have A:6 to A:9:
 *
 * <ol>
 *   <li>The backup is restored and opened, and the application makes two events. They are A:6 and A:7, with the tag of this opening.
 *   <li>The digest of a peer has A:9. A digest has no stamp, so the replica requests an answer, which has one.
 *   <li>The stamp of the answer has another tag for A:6, which proves the fork. The two events move to a new replica ID with their numbers.
 *   <li>Replica ID A now ends with A:5 here, so A:6 to A:9 of the peer are new. Both replicas end with all six events.
 * </ol>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>At most one replica uses a replica ID at a time, and no replica takes two events under one number.
 *   <li>Events that peers know keep their replica ID and number, so nothing counts twice.
 *   <li>A replica that changes its replica ID keeps all its data.
 *   <li>Neither a retirement nor a handover needs a vote: each is an ordinary event on an {@code InternalSet}.
 * </ul>
 * <p>The reasons for the design are in docs/internals/design/replica.md.
 */
@NullMarked
package org.crdt4j.replica.ids;

import org.jspecify.annotations.NullMarked;
