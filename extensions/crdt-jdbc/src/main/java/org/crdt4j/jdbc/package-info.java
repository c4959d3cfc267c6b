// SPDX-License-Identifier: Apache-2.0
/** Keeps spaces in PostgreSQL or SQLite. */
@NullMarked
package org.crdt4j.jdbc;

import org.jspecify.annotations.NullMarked;
