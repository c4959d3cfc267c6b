// SPDX-License-Identifier: Apache-2.0
/**
 * Connects objects, states, deltas and operations to the application's Kryo, to Java serialization and to Jackson. They need no setup,
 * except for {@link org.crdt4j.serial.CrdtSerializer#register} where Kryo requires registration.
 */
@NullMarked
package org.crdt4j.serial;

import org.jspecify.annotations.NullMarked;
