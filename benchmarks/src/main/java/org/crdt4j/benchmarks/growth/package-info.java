// SPDX-License-Identifier: Apache-2.0
/** Bulk jobs at two sizes, which show whether the time for each element grows with the size of the job. */
@NullMarked
package org.crdt4j.benchmarks.growth;

import org.jspecify.annotations.NullMarked;
