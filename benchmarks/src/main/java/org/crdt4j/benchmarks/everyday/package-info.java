// SPDX-License-Identifier: Apache-2.0
/** The costs of bulk writes, sketches, small objects and the start of a JVM. */
@NullMarked
package org.crdt4j.benchmarks.everyday;

import org.jspecify.annotations.NullMarked;
