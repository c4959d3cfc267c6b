// SPDX-License-Identifier: Apache-2.0
/** The objects of a replica: their state, the events reflected on them, and their visibility to readers. */
@NullMarked
package org.crdt4j.replica.store;

import org.jspecify.annotations.NullMarked;
