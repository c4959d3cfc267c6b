// SPDX-License-Identifier: Apache-2.0
/** What a replica and its builder lend to the package {@code host}, which lies above them. Not exported. */
@NullMarked
package org.crdt4j.replica.parts;

import org.jspecify.annotations.NullMarked;
