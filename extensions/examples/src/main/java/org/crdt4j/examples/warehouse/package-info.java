// SPDX-License-Identifier: Apache-2.0
/** The warehouse example with its books in a database or on Kafka. The package of this name in the examples of the library has the rest. */
@NullMarked
package org.crdt4j.examples.warehouse;

import org.jspecify.annotations.NullMarked;
