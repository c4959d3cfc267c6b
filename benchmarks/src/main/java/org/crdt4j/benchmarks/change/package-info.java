// SPDX-License-Identifier: Apache-2.0
/** W13: one small change of a large object, compared with 0.2.0. */
@NullMarked
package org.crdt4j.benchmarks.change;

import org.jspecify.annotations.NullMarked;
