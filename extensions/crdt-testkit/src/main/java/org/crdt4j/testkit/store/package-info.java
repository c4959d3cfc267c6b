// SPDX-License-Identifier: Apache-2.0
/** The laws of a store for spaces, to check one of your own. They need {@code crdt-spaces}, an optional dependency of the test kit. */
@NullMarked
package org.crdt4j.testkit.store;

import org.jspecify.annotations.NullMarked;
