// SPDX-License-Identifier: Apache-2.0
/** An embedded WebSocket server for spaces and Yjs editors. */
module org.crdt4j.server {
    requires transitive java.sql;
    requires transitive org.crdt4j.spaces;
    requires transitive org.crdt4j.yjs;
    requires static transitive org.jspecify;
    requires org.eclipse.jetty.server;
    requires org.eclipse.jetty.websocket.core.server;

    exports org.crdt4j.server;
}
