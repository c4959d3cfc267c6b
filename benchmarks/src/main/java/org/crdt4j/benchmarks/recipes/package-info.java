// SPDX-License-Identifier: Apache-2.0
/** Measures the recipes at the sizes of a real service, beside Redis. */
@NullMarked
package org.crdt4j.benchmarks.recipes;

import org.jspecify.annotations.NullMarked;
