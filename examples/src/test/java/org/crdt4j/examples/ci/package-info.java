// SPDX-License-Identifier: Apache-2.0
/** Checks the scripts that run the tests. */
@NullMarked
package org.crdt4j.examples.ci;

import org.jspecify.annotations.NullMarked;
