// SPDX-License-Identifier: Apache-2.0
/**
 * A whole service with a checkout, rides and a feed, to be copied. Begin with {@code Main} and {@code Checkout}.
 *
 * <p>The package needs {@code crdt-net}, {@code jackson-databind}, {@code jspecify} and the JDBC driver of SQLite or
 * PostgreSQL, and nothing else of the examples.
 */
@NullMarked
package org.crdt4j.examples.service;

import org.jspecify.annotations.NullMarked;
