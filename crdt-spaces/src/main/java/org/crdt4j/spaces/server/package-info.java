// SPDX-License-Identifier: Apache-2.0
/**
 * The server's side of the protocol for clients. Not exported.
 *
 * <p>Each session has a serial queue that owns its state. A task there may wait for the authenticator, the access rule or a read of the
 * store, which delays only that connection. No task waits for a commit: the confirmation returns as another task. Hints and signals only mark
 * a space as due, and add a task.
 */
@NullMarked
package org.crdt4j.spaces.server;

import org.jspecify.annotations.NullMarked;
