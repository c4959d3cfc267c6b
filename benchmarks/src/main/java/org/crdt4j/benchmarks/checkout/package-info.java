// SPDX-License-Identifier: Apache-2.0
/** The heap, the disk and the restart of the checkout of the examples. */
@NullMarked
package org.crdt4j.benchmarks.checkout;

import org.jspecify.annotations.NullMarked;
