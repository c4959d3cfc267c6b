// SPDX-License-Identifier: Apache-2.0
/**
 * The protocol as a state machine: it takes a message, changes the objects, and returns the replies. It has no I/O and no thread.
 * docs/internals/sync-protocol.md explains why nothing is lost.
 *
 * <p>{@code Synchronizer} gives each message, except one of capabilities, to the receiver for its kind:
 *
 * <ul>
 *   <li>{@code PushReceiver} applies single events, and holds those that come early.
 *   <li>{@code DigestReceiver} compares versions, and requests or sends what one side lacks.
 *   <li>{@code AnswerReceiver} joins the changed objects, then advances the version.
 *   <li>{@code ScanReceiver} does the same for all objects, if this replica's version is below the floor of the peer.
 * </ul>
 *
 * <p>{@code Introductions} exchanges capabilities with peers, and keeps data from those whose classes conflict with the local ones.
 *
 * <p>{@code RowJoin} joins the rows of both. {@code Replies} creates messages; a long one is an {@code Answer}, which {@code RowBatch}
 * fills on demand. {@code Claims} checks the versions in messages. Higher packages take part through two interfaces: an
 * {@code ReplicaIdGuard} sees each message first, and a {@code Comparison} gets those about diverged content.
 *
 * <p>{@code Export} writes the state of one moment: it reads {@code FrozenObjects}, and {@code ExportMessages} packs their rows.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A push or a row is decoded and checked before it changes anything.
 *   <li>Rows are joined on arrival, but the version advances only when a whole answer or scan is joined.
 *   <li>All that is applied is passed on to be stored, so recovery never repeats a decision.
 *   <li>The caller holds the replica's lock. The iterator of an answer takes it for each message, and encodes long rows without it.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.sync;

import org.jspecify.annotations.NullMarked;
