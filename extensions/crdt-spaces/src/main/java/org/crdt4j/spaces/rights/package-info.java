// SPDX-License-Identifier: Apache-2.0
/**
 * Gets rights of bounded counters from other replica IDs. {@code RightsFetcher} reaches processes that have ended or have not loaded the space,
 * and {@code StrandedRights} handles the replica IDs that a restore has ended.
 */
@NullMarked
package org.crdt4j.spaces.rights;

import org.jspecify.annotations.NullMarked;
