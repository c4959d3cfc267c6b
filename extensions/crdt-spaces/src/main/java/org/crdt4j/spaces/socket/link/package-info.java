// SPDX-License-Identifier: Apache-2.0
/**
 * What all web servers do alike for a {@code SocketEndpoint}. An adapter implements {@link org.crdt4j.spaces.socket.link.Wire}, asks
 * {@link org.crdt4j.spaces.socket.link.Origins} before it upgrades a request, and feeds the {@link org.crdt4j.spaces.socket.link.Link}
 * that {@link org.crdt4j.spaces.socket.link.Links} gives it.
 */
@NullMarked
package org.crdt4j.spaces.socket.link;

import org.jspecify.annotations.NullMarked;
