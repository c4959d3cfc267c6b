// SPDX-License-Identifier: Apache-2.0
/**
 * The log of a space as data: the bytes of an entry ({@code Entries}), one read ({@code LogRead}), its {@code Generation}, and the length that calls for a snapshot
 * ({@code LogTail}). This package has no threads and no shared state.
 */
@NullMarked
package org.crdt4j.spaces.log;

import org.jspecify.annotations.NullMarked;
