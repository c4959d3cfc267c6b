// SPDX-License-Identifier: Apache-2.0
/**
 * Creates instances without a constructor, with the part of Kryo that can do so. This package is not exported.
 */
@NullMarked
package org.crdt4j.serial.instances;

import org.jspecify.annotations.NullMarked;
