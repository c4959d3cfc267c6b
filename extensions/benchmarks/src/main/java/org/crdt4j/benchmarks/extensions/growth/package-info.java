// SPDX-License-Identifier: Apache-2.0
/** Bulk jobs of spaces and of Yjs documents at two sizes. */
@NullMarked
package org.crdt4j.benchmarks.extensions.growth;

import org.jspecify.annotations.NullMarked;
