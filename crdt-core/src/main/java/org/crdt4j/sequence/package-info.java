// SPDX-License-Identifier: Apache-2.0
/**
 * Texts and lists that several users can edit concurrently.
 *
 * <p>{@link org.crdt4j.sequence.Text} is a sequence of characters, and {@link org.crdt4j.sequence.Sequence} a sequence of values. {@link
 * org.crdt4j.sequence.RichText} adds marks to a text; the items of a {@link org.crdt4j.sequence.MovableList} can be moved and set.
 *
 * <p>Internally, each element has a dot as its <i>name</i>, and is the left or right child of a <i>parent</i>: another element, or the
 * <i>start</i>. The order is the in-order traversal of this tree. A <i>unit</i> is the value of an element: a UTF-16 unit, or an element of
 * a list.
 *
 * <p><b>Compaction.</b> Removed elements stay as tombstones, since they may be parents. Each replica drops them by itself and without an
 * event, in ways that leave the order the same ({@code TombstoneCollector}), except for those that undo, cursors and marks need
 * ({@code Tombstones}). A replica that is behind may have inserted below one. No bounded state can say where that was, so the one who
 * knows is asked:
 *
 * <ol>
 *   <li>A replica that lacks the parent <i>raises</i> the element below the start ({@code Orphans}), and announces that in an event.
 *       "Below the start" wins in every join, so all replicas have the same order again.
 *   <li>The author had the parent until then. It removes its elements and inserts them again beside their former neighbours
 *       ({@code Strays}). Only the author does, so nothing is doubled.
 *   <li>The place of a mark is requested and answered in the same way ({@code MarkRequests}).
 * </ol>
 *
 * <p>These are ordinary events in the released formats. The price is that the elements get new names, so a removal that is concurrent to
 * the second step misses them, unless it reaches the author as a push. Moving them under their old names would need a new format, and concurrent moves can form cycles.
 */
@NullMarked
package org.crdt4j.sequence;

import org.jspecify.annotations.NullMarked;
