// SPDX-License-Identifier: Apache-2.0
/**
 * The client's side of the protocol. Not exported.
 *
 * <p>One serial queue owns the state; other threads post steps to it. A step reads the local store, but never waits for a commit or the network.
 *
 * <p>A client writes under a new identity after each start. Its file may have been restored or copied, and an old identity would then number
 * new events like ones that the server has, which skips them. The price is an entry in the version of a space for each start that writes it.
 */
@NullMarked
package org.crdt4j.spaces.client;

import org.jspecify.annotations.NullMarked;
