// SPDX-License-Identifier: Apache-2.0
/** The commands that run a server for Yjs editors, and bring documents into it and out of it. */
@NullMarked
package org.crdt4j.examples.serve;

import org.jspecify.annotations.NullMarked;
