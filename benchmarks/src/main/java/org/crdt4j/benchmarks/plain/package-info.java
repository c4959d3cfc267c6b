// SPDX-License-Identifier: Apache-2.0
/** Standalone CRDTs that decode and merge the state of a peer. */
@NullMarked
package org.crdt4j.benchmarks.plain;

import org.jspecify.annotations.NullMarked;
