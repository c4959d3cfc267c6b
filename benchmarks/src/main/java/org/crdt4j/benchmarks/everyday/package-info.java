// SPDX-License-Identifier: Apache-2.0
/** The heap of small objects, and the cost of a record as a document or as the value of a map. */
@NullMarked
package org.crdt4j.benchmarks.everyday;

import org.jspecify.annotations.NullMarked;
