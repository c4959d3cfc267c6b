// SPDX-License-Identifier: Apache-2.0
/**
 * Writes and reads the {@link org.crdt4j.serial.SerialForm} of each class of this library, with the codec. {@code FormTable} has the
 * format of each class, and {@code FormWriter} decides who writes a value. No other package names this one.
 */
@NullMarked
package org.crdt4j.forms;

import org.jspecify.annotations.NullMarked;
