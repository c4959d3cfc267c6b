// SPDX-License-Identifier: Apache-2.0
/**
 * Serves browsers that edit documents with Yjs, without sockets of its own. {@link org.crdt4j.yjs.endpoint.YEditors} speaks the
 * protocols of y-websocket and Hocuspocus, for documents in spaces or in a replica. {@link org.crdt4j.yjs.endpoint.YEndpoint} speaks
 * y-websocket for a replica, behind an adapter of your own.
 *
 * <p>Both have a {@code Room} for each open document, with a {@link org.crdt4j.yjs.endpoint.YSession} for each browser. Its {@code DocumentBackend}
 * knows where the document is kept. Three rules hold:
 *
 * <ul>
 *   <li>Nothing of a document is sent before it is stored. That costs a commit of latency. In return an acknowledgement survives a crash, and
 *       the server can keep its client ID.
 *   <li>A failure that may pass closes the socket with a code after which providers reconnect. Their handshake then repairs all, so no
 *       second way of recovery is needed. The price is that the other documents on a shared socket reconnect too.
 *   <li>The codes from 4400 end a connection for good. They are for refused users, deleted documents, and invalid messages.
 * </ul>
 *
 * <p>The reasons for the design are in extensions/docs/internals/design/integrations.md.
 */
@NullMarked
package org.crdt4j.yjs.endpoint;

import org.jspecify.annotations.NullMarked;
