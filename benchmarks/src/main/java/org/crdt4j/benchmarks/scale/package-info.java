// SPDX-License-Identifier: Apache-2.0
/** The heap, the snapshot and the initial sync of a replica with many objects. */
@NullMarked
package org.crdt4j.benchmarks.scale;

import org.jspecify.annotations.NullMarked;
