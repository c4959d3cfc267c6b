// SPDX-License-Identifier: Apache-2.0
/** Field inspections: an office assigns them, and inspectors work through their checklists with or without a network. */
@NullMarked
package org.crdt4j.inspections;

import org.jspecify.annotations.NullMarked;
