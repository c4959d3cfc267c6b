// SPDX-License-Identifier: Apache-2.0
/**
 * Spaces on PostgreSQL, beside plain JDBC and collections.
 *
 * <p>A "process" is an instance of {@code Spaces} with a pool of its own. All run in one JVM, so that they have one clock, and share nothing
 * but the database.
 */
@NullMarked
package org.crdt4j.benchmarks.extensions.spaces;

import org.jspecify.annotations.NullMarked;
