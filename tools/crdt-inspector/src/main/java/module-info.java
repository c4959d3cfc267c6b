// SPDX-License-Identifier: Apache-2.0
/** A page for browsers that shows the state of a gossip node and its replica. */
module org.crdt4j.inspector {
    requires transitive org.crdt4j.net;
    requires static transitive org.jspecify;
    requires jdk.httpserver;
    requires com.fasterxml.jackson.databind;
    requires com.dynatrace.hash4j; // required by the core for sketches, where it is optional

    exports org.crdt4j.inspector;
}
