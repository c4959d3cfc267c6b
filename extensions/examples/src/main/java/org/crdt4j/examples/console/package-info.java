// SPDX-License-Identifier: Apache-2.0
/** The database that a command line names. */
@NullMarked
package org.crdt4j.examples.console;

import org.jspecify.annotations.NullMarked;
