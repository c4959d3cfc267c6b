// SPDX-License-Identifier: Apache-2.0
/** The processor time of a write at two nodes together. */
@NullMarked
package org.crdt4j.benchmarks.writes;

import org.jspecify.annotations.NullMarked;
