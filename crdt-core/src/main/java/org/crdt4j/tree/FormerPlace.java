// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import org.jspecify.annotations.Nullable;

/**
 * The place from which a node was removed. It is only used to prepare the operation that restores the node, so replicas converge even if some have
 * forgotten it.
 *
 * @param parent the parent; null for the top
 * @param position the position; null if the children of that parent were not ordered
 * @param isStored whether a state has it after the removal has left the log, which is so if the tree had ordered children anywhere
 */
record FormerPlace<N>(@Nullable N parent, @Nullable ChildPosition<N> position, boolean isStored) {}
