// SPDX-License-Identifier: Apache-2.0
/**
 * Stores a replica in a {@code Storage}, and restores it: records, checkpoints and recovery.
 *
 * <p>Entry points:
 *
 * <ul>
 *   <li>{@code Journal.append} stores a record, which is a message of the protocol, and {@code force} makes it durable. As upkeep,
 *       {@code Journal} writes a portion of a snapshot when the records have outgrown the last one.
 *   <li>{@code StoredSizes} says when that is, and {@code SnapshotDriver} brings the snapshot to its end without further changes.
 *   <li>{@code Checkpoint} creates a snapshot while the replica keeps running, and describes its parts.
 *   <li>{@code Recovery} chooses the replica ID, reads the snapshot, and replays the records through the protocol.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>An event is durable before a peer, a sink or a listener learns of it.
 *   <li>A replica ID is stored before an event uses it.
 *   <li>Until a snapshot is complete, the previous one and all records remain valid.
 *   <li>After a failure of the storage, or an update that could not be completed, the replica stops: its memory has changes that a restart would lose.
 * </ul>
 * <p>The reasons for the design are in docs/internals/design/replica.md.
 */
@NullMarked
package org.crdt4j.replica.journal;

import org.jspecify.annotations.NullMarked;
