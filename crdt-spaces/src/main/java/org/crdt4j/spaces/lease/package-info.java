// SPDX-License-Identifier: Apache-2.0
/**
 * The identity of this process. {@code Leases} takes a lease from the store, and takes another when that one has ended. A {@code HeldLease} is
 * one of them, with the time of its last renewal.
 */
@NullMarked
package org.crdt4j.spaces.lease;

import org.jspecify.annotations.NullMarked;
