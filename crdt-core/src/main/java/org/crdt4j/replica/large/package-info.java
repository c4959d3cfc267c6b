// SPDX-License-Identifier: Apache-2.0
/**
 * Objects and updates that are larger than a message. They are sent and stored as the pieces of one row.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>Dividing: {@code LargeRow.of} takes a snapshot of an object. {@code Slices} cuts a store by its dots, and
 *       {@code DeltaSplitter} halves a state without dots. {@code PieceStream} makes messages of the pieces, for an answer or a
 *       checkpoint. {@code LargeUpdates} does the same for a local update.
 *   <li>Assembling: {@code PieceReceiver} handles a piece. {@code Assemblies} has the incomplete rows and limits their number; an
 *       {@code Assembly} unites the content of one.
 * </ul>
 *
 * <p>The protocol decides in {@code RowBatch} that an object is too large, by the sizes in {@code BatchLimits}, and joins the complete
 * row through {@code Assemblies.Join}. {@code Replies} sends the pieces, and {@code Incoming.Decoder} unites them before it takes the lock.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Pieces change nothing until all have arrived. So their order does not matter, and an interrupted transfer needs no rollback.
 *   <li>Pieces are made of a snapshot and united without the replica's lock, so a large object blocks no other. Only the pieces of
 *       a local update are made under it.
 *   <li>The last piece is stored only when the row is joined. During recovery it shows that the row was complete.
 * </ul>
 */
@NullMarked
package org.crdt4j.replica.large;

import org.jspecify.annotations.NullMarked;
