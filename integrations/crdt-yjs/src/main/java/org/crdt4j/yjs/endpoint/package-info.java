// SPDX-License-Identifier: Apache-2.0
/**
 * Serves browsers that edit documents with Yjs: the protocol of {@code y-websocket} without sockets. An {@link
 * org.crdt4j.yjs.endpoint.YEndpoint} only receives and returns bytes, so it works with every web server.
 */
@NullMarked
package org.crdt4j.yjs.endpoint;

import org.jspecify.annotations.NullMarked;
