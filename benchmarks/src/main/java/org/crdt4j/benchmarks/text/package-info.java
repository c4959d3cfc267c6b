// SPDX-License-Identifier: Apache-2.0
/** Recorded editing sessions. */
@NullMarked
package org.crdt4j.benchmarks.text;

import org.jspecify.annotations.NullMarked;
