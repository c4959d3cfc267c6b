// SPDX-License-Identifier: Apache-2.0
/** The records by which the copies of deleted documents are recognised. Not exported. */
@NullMarked
package org.crdt4j.yjs.deletion;

import org.jspecify.annotations.NullMarked;
