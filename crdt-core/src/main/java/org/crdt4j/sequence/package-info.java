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
 *       ({@code Strays}). A replica that imports a file does so in the author's stead, by the order in the file.
 *   <li>The place of a mark is requested and answered in the same way ({@code MarkRequests}).
 * </ol>
 *
 * <p>These are ordinary events in the released formats. The elements get new names, since moving them under the old ones would need a new
 * format, and concurrent moves can form cycles. So a note says which are copies of which ({@code Move}). The first replica that has both
 * the note and a concurrent removal of an original removes the copy, and of two copies the second ({@code Moves}). Price: four tombstones
 * for each range, for as long as a copy is visible. Releases before 0.3.0 pass notes on, but do not act on them.
 */
@NullMarked
package org.crdt4j.sequence;

import org.jspecify.annotations.NullMarked;
