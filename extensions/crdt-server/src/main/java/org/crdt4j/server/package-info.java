// SPDX-License-Identifier: Apache-2.0
/** An embedded WebSocket server for spaces and Yjs editors, for applications that have no web server. */
@NullMarked
package org.crdt4j.server;

import org.jspecify.annotations.NullMarked;
