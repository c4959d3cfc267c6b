// SPDX-License-Identifier: Apache-2.0
/**
 * The basic operations of a counter, a set and a map, with one benchmark class for each workload.
 *
 * <p>A workload that changes its subject gets a new copy before each invocation ({@code Level.Invocation}), outside the measured part. JMH
 * then reads the clock twice per invocation, which takes about 50 ns. Therefore an invocation has at least 50 operations, and the bias of
 * about 1 ns per operation is the same for every contender. Copying an immutable contender costs nothing, so its data is more likely to be
 * cached than that of mutable ones.
 *
 * <p>Both sides of a join share their {@code String} instances, so comparing equal elements needs no memory access in any contender.
 */
@NullMarked
package org.crdt4j.benchmarks.workload;

import org.jspecify.annotations.NullMarked;
