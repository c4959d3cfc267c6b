// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

/** How a browser speaks. Both protocols have the same messages for updates and awareness. */
enum Protocol {
    /** The server asks first, and the echo of an update tells its author that it is stored. */
    Y_WEBSOCKET,

    /** The server asks when it is asked, acknowledges each update, and may send stateless messages. */
    HOCUSPOCUS
}
