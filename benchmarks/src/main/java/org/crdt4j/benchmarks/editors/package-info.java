// SPDX-License-Identifier: Apache-2.0
/** Many editors at one node, over WebSockets. */
@NullMarked
package org.crdt4j.benchmarks.editors;

import org.jspecify.annotations.NullMarked;
