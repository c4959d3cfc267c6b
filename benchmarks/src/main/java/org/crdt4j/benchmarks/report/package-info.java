// SPDX-License-Identifier: Apache-2.0
/** Reads the stored figures, and fills them into the templates of the pages. */
@NullMarked
package org.crdt4j.benchmarks.report;

import org.jspecify.annotations.NullMarked;
