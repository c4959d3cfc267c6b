// SPDX-License-Identifier: Apache-2.0
/**
 * A server of spaces and its clients in one process, without a port, to test an application; begin with {@link
 * org.crdt4j.testkit.spaces.TestServer}. They need {@code crdt-spaces}, an optional dependency of the test kit.
 */
@NullMarked
package org.crdt4j.testkit.spaces;

import org.jspecify.annotations.NullMarked;
