// SPDX-License-Identifier: Apache-2.0
/**
 * Runs conformance cases for {@code crdt conformance}: JSON files with the operations of each replica, the exchanges between them, and the
 * expected values. Start at {@link org.crdt4j.examples.conformance.ConformanceRunner}. Each type is connected through a {@link
 * org.crdt4j.examples.conformance.TypeAdapter}.
 */
@NullMarked
package org.crdt4j.examples.conformance;

import org.jspecify.annotations.NullMarked;
