// SPDX-License-Identifier: Apache-2.0
/**
 * Decides under which identity a replica makes its events, and ends identities that are no longer used.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code RetirementCoordinator} retires other replicas: finally for an operator, provisionally for a node. It gives this one a new identity if it was retired, or if another
 *       replica has its identity. The table of retirements is in {@code store}, since versions are shortened by it.
 *   <li>{@code Handover} passes the identity of a replica without storage to a successor, for the public {@code Succession}.
 *   <li>{@code ForkGuard} sees each message first. It compares the message's stamp with the {@code Openings} in {@code store}, and so finds
 *       a replica that has made other events under numbers that peers know, as after a restored backup. If these are its own
 *       {@code UnconfirmedEvents}, {@code Renaming} moves them to a new identity. Any other fork is refused.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>At most one replica uses an identity at a time, and no replica takes two events under one number.
 *   <li>Events that peers know keep their identity and number, so nothing counts twice.
 *   <li>A replica that changes its identity keeps all its data.
 *   <li>Neither a retirement nor a handover needs a vote: each is an ordinary event on an {@code InternalSet}.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.identity;

import org.jspecify.annotations.NullMarked;
