// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import org.crdt4j.yjs.ReplicatedYDocument;

/** The documents of {@link YEditors}, by the names that pages use. Thread-safe. */
interface DocumentSource {

    Rooms rooms();

    ReplicatedYDocument document(String name);

    /** Sends a stateless message to the other processes, if that is possible. */
    default void broadcast(String name, String text) {}

    default void close() {}
}
