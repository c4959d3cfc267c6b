// SPDX-License-Identifier: Apache-2.0
/**
 * The server's side of the protocol for clients. Not exported.
 *
 * <p>The monitor of a session guards all that belongs to it. It is held while the application's rules and the store are asked, but never
 * while a commit is awaited. Hints and signals take no such monitor: they set a flag, and wake the session on another thread.
 */
@NullMarked
package org.crdt4j.spaces.server;

import org.jspecify.annotations.NullMarked;
