// SPDX-License-Identifier: Apache-2.0
/** The cost of one write of each common type in each way, beside plain Java and the last release. */
@NullMarked
package org.crdt4j.benchmarks.ways;

import org.jspecify.annotations.NullMarked;
