// SPDX-License-Identifier: Apache-2.0
/**
 * The budget of the heap. {@code HeapBudget} lists all shares, and a {@code Share} lets work take turns within one of them. This package knows
 * nothing else of the module, and is exported only to the editors.
 */
@NullMarked
package org.crdt4j.spaces.memory;

import org.jspecify.annotations.NullMarked;
