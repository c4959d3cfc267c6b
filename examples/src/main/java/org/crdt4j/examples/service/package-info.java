// SPDX-License-Identifier: Apache-2.0
/**
 * A whole service for rides, payments, a feed and a stock, to be copied. Begin with {@link org.crdt4j.examples.service.Service}.
 *
 * <p>The package needs {@code crdt-core}, {@code crdt-net} and the JDBC driver of SQLite, and nothing else of the examples.
 */
@NullMarked
package org.crdt4j.examples.service;

import org.jspecify.annotations.NullMarked;
