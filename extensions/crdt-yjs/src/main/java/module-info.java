// SPDX-License-Identifier: Apache-2.0
/** Collaborative documents that are compatible with Yjs: its shared types, its ordering of concurrent edits, and its formats. */
module org.crdt4j.yjs {
    requires transitive org.crdt4j.core;
    requires transitive org.crdt4j.spaces;
    requires static transitive org.jspecify;
    requires static com.google.errorprone.annotations;

    exports org.crdt4j.yjs;
    exports org.crdt4j.yjs.endpoint;

    provides org.crdt4j.spaces.DeletionRecorder with
            org.crdt4j.yjs.endpoint.SpaceDeletions;
}
