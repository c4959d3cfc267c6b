// SPDX-License-Identifier: Apache-2.0
/**
 * How instances are made field by field: without a constructor for a copy, and from the fields that a Kryo has stored. This package is
 * not exported.
 */
@NullMarked
package org.crdt4j.serial.instances;

import org.jspecify.annotations.NullMarked;
