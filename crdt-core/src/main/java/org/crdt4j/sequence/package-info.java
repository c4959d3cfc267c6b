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
 */
@NullMarked
package org.crdt4j.sequence;

import org.jspecify.annotations.NullMarked;
