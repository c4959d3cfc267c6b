// SPDX-License-Identifier: Apache-2.0
/** Changes of large records, tables and trees, and the start of a replica, each beside a floor. */
@NullMarked
package org.crdt4j.benchmarks.large;

import org.jspecify.annotations.NullMarked;
