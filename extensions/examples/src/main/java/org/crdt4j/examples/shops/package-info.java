// SPDX-License-Identifier: Apache-2.0
/**
 * The checkout of the package {@code service} for many shops, with a space on PostgreSQL for each. Copy both packages, and
 * begin with {@code Main} and {@code Shops}. This package also needs {@code crdt-jdbc} and HikariCP.
 */
@NullMarked
package org.crdt4j.examples.shops;

import org.jspecify.annotations.NullMarked;
