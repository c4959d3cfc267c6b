// SPDX-License-Identifier: Apache-2.0
/** W12: the cost of one change in a replica, compared with plain collections and the last release. */
@NullMarked
package org.crdt4j.benchmarks.update;

import org.jspecify.annotations.NullMarked;
