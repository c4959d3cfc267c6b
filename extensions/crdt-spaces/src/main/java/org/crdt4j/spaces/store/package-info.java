// SPDX-License-Identifier: Apache-2.0
/**
 * Where spaces are kept: the {@link org.crdt4j.spaces.store.Store} interface, and a store in memory for tests. {@code crdt-jdbc} has the
 * stores for PostgreSQL and SQLite.
 *
 * <p>A store keeps three rules, without which writes get lost silently:
 *
 * <ul>
 *   <li>Each commit checks its lease in the same transaction. Otherwise two processes make different events under one number.
 *   <li>The positions of a space become visible in order, and a read sees one moment. Otherwise a reader passes a change.
 *   <li>A snapshot deletes only up to its own position, and only in the log from which it was made.
 * </ul>
 */
@NullMarked
package org.crdt4j.spaces.store;

import org.jspecify.annotations.NullMarked;
