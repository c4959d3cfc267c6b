// SPDX-License-Identifier: Apache-2.0
/**
 * The replica ID of this process. {@code Leases} takes a lease from the store, and takes another when that one has ended. A {@code HeldLease} is
 * one of them. Its {@code Holder} and its {@code OwnCommits} show after a restore whether the replica ID was taken, and what was lost.
 * {@code Takeovers} records which holder of a replica ID has made which events, for read tokens.
 */
@NullMarked
package org.crdt4j.spaces.lease;

import org.jspecify.annotations.NullMarked;
