// SPDX-License-Identifier: Apache-2.0
/** Spaces: named groups of replicated objects that are kept in a store and loaded on use. */
module org.crdt4j.spaces {
    requires transitive org.crdt4j.core;
    requires static transitive org.jspecify;

    exports org.crdt4j.spaces.store;
}
