// SPDX-License-Identifier: Apache-2.0
/**
 * The history of a space: who changed what and when, earlier versions, and going back to one. Start with {@link
 * org.crdt4j.spaces.history.SpaceHistory}.
 *
 * <p>A revision is an entry of the log. The log and the snapshots of a space work the same with and without history. Just before a snapshot
 * deletes entries, {@code Archive} copies them to marks of the store: {@code Chapter}s of entries that are compressed together, occasionally a
 * state to start from, and one {@code Index} that lists these and the names. A {@code Timeline} reads the archive and the log as one.
 *
 * <ul>
 *   <li>Every write is conditional on the index. So processes need no lock, and none can archive again what another has erased.
 *   <li>A failover may lose commits between any two calls. So a write of the archive is also conditional on the head that was read, and
 *       a snapshot on the index that lists its entries.
 *   <li>A process without a setting reads the {@code Retention} of the store before each snapshot.
 *   <li>A named version is in the archive before it gets its name, so it survives a time in which no history is kept.
 *   <li>Each chapter follows another chapter, a state, or the empty space.
 * </ul>
 */
@NullMarked
package org.crdt4j.spaces.history;

import org.jspecify.annotations.NullMarked;
