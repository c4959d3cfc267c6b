// SPDX-License-Identifier: Apache-2.0
/** The {@code crdt} command line with the commands and demos of the extensions. */
@NullMarked
package org.crdt4j.examples;

import org.jspecify.annotations.NullMarked;
