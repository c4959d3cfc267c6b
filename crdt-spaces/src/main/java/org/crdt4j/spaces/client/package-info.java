// SPDX-License-Identifier: Apache-2.0
/**
 * The client's side of the protocol. Not exported.
 *
 * <p>Each space has a {@code Track} with a serial queue of its own. That queue plans uploads and applies answers, and it alone takes the lock of
 * the replica. The connection has another queue, which sends requests, keeps their window and passes each frame to the queue of its space. It
 * never locks or loads a space, so a long update delays only its own space. Other threads post steps to these queues. A step uses the local
 * store, but never waits for the writer, the network or another queue.
 *
 * <p>A client writes under a new identity after each start. Its file may have been restored or copied, and an old identity would then number
 * new events like ones that the server has, which skips them. The price is an entry in the version of a space for each start that writes it.
 */
@NullMarked
package org.crdt4j.spaces.client;

import org.jspecify.annotations.NullMarked;
