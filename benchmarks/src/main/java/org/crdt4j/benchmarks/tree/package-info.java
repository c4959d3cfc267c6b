// SPDX-License-Identifier: Apache-2.0
/**
 * The cost of moves in a tree, local and late ones. No peers are measured.
 */
@NullMarked
package org.crdt4j.benchmarks.tree;

import org.jspecify.annotations.NullMarked;
