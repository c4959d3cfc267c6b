// SPDX-License-Identifier: Apache-2.0
/**
 * How the servers of one store ask each other to check access again. This package is exported only to {@code crdt-yjs}.
 */
@NullMarked
package org.crdt4j.spaces.access;

import org.jspecify.annotations.NullMarked;
