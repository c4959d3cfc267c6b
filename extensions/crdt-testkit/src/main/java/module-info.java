// SPDX-License-Identifier: Apache-2.0
/** Laws, specifications and simulated histories, for this project's types and for yours. */
module org.crdt4j.testkit {
    requires transitive org.crdt4j.core;
    requires static transitive org.jspecify;
    requires static org.crdt4j.spaces;
    requires jdk.management;

    exports org.crdt4j.testkit;
    exports org.crdt4j.testkit.proxy;
    exports org.crdt4j.testkit.spaces;
    exports org.crdt4j.testkit.store;
}
