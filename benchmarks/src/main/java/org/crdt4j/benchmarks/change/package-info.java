// SPDX-License-Identifier: Apache-2.0
/** W13: one small change of a large object, compared with the last release. */
@NullMarked
package org.crdt4j.benchmarks.change;

import org.jspecify.annotations.NullMarked;
