// SPDX-License-Identifier: Apache-2.0
/** Plain objects that an application stores and merges by itself. */
@NullMarked
package org.crdt4j.benchmarks.plain;

import org.jspecify.annotations.NullMarked;
