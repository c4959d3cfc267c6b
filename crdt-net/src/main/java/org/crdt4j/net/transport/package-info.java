// SPDX-License-Identifier: Apache-2.0
/**
 * The connections between nodes: the contract {@link org.crdt4j.net.transport.Transport}, addresses, secrets, and an in-memory network
 * for tests without sockets. The builder of a node chooses between plain TCP, TLS and a shared secret.
 */
@NullMarked
package org.crdt4j.net.transport;

import org.jspecify.annotations.NullMarked;
