// SPDX-License-Identifier: Apache-2.0
/** The protocol as a state machine: it handles messages, changes the objects and returns replies. It does not block, send or store. */
@NullMarked
package org.crdt4j.replica.sync;

import org.jspecify.annotations.NullMarked;
