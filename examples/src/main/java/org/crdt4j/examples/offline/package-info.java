// SPDX-License-Identifier: Apache-2.0
/** Shopping lists on two devices that work offline, with rights and a history. {@link org.crdt4j.examples.offline.ShoppingLists} is the part to copy. */
@NullMarked
package org.crdt4j.examples.offline;

import org.jspecify.annotations.NullMarked;
