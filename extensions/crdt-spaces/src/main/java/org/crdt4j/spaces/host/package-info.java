// SPDX-License-Identifier: Apache-2.0
/**
 * {@code SpaceHost} is the facade through which the server, the client, the history and the editors use open spaces. {@code Signals} carries their
 * short messages to other processes. A {@code Role} has what differs between a server and a device; this package has that of a server.
 */
@NullMarked
package org.crdt4j.spaces.host;

import org.jspecify.annotations.NullMarked;
