// SPDX-License-Identifier: Apache-2.0
/**
 * Replicated trees: {@link org.crdt4j.tree.MovableTree}, whose nodes can be moved at any replica at any time, without ever creating a cycle
 * or a duplicate.
 * <p>The reasons for the design are in docs/internals/design/types.md.
 */
@NullMarked
package org.crdt4j.tree;

import org.jspecify.annotations.NullMarked;
