// SPDX-License-Identifier: Apache-2.0
/** The operation-based counter, set and map, beside plain Java and the types of Pekko. */
@NullMarked
package org.crdt4j.benchmarks.operations;

import org.jspecify.annotations.NullMarked;
