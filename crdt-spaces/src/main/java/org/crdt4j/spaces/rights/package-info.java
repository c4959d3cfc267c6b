// SPDX-License-Identifier: Apache-2.0
/**
 * Gets rights of bounded counters from other identities, which may not be running or may not have the space loaded.
 */
@NullMarked
package org.crdt4j.spaces.rights;

import org.jspecify.annotations.NullMarked;
