// SPDX-License-Identifier: Apache-2.0
/**
 * Shopping lists on two devices that work offline, with rights and a history. {@link org.crdt4j.examples.offline.ShoppingLists} is the part to copy.
 *
 * <p>The server and both devices run in one process, each with its own SQLite file, which is deleted at the end. They talk over
 * WebSockets. Only browsers on the same machine can open the page.
 */
@NullMarked
package org.crdt4j.examples.offline;

import org.jspecify.annotations.NullMarked;
