// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

/**
 * The position of an element in the tree.
 *
 * @param parent the name of another element, or {@link Authors#START}
 * @param isLeft whether it is a left child
 */
record Anchor(long parent, boolean isLeft) {}
