// SPDX-License-Identifier: Apache-2.0
/** What a replica and its builder lend to the package {@code org.crdt4j.spaces.replica.host}. It is exported only to crdt-spaces. */
@NullMarked
package org.crdt4j.replica.parts;

import org.jspecify.annotations.NullMarked;
