// SPDX-License-Identifier: Apache-2.0
/**
 * Runs conformance cases: JSON files with the operations of each replica, the exchanges between them, and the expected values.
 *
 * <p>Start at {@link org.crdt4j.testkit.conformance.ConformanceRunner}. Types are connected through a {@link
 * org.crdt4j.testkit.conformance.TypeAdapter}; {@link org.crdt4j.testkit.conformance.TypeRegistry#builtin()} has those of this project, and
 * a {@link org.crdt4j.testkit.conformance.StateAdapter} connects yours in a few lines. Files are read with Jackson, which this module
 * declares as optional: add {@code com.fasterxml.jackson.core:jackson-databind} to use this package.
 */
@NullMarked
package org.crdt4j.testkit.conformance;

import org.jspecify.annotations.NullMarked;
