// SPDX-License-Identifier: Apache-2.0
/**
 * Connects objects, states, deltas and operations to the application's Kryo, to Java serialization and to Jackson. They need no setup,
 * except for {@link org.crdt4j.serial.CrdtSerializer#register} where Kryo requires registration.
 *
 * <p>If two fields refer to one object that holds records, {@code kryo.copy} gives each field a copy of its own, whereas writing and
 * reading keeps them shared.
 */
@NullMarked
package org.crdt4j.serial;

import org.jspecify.annotations.NullMarked;
