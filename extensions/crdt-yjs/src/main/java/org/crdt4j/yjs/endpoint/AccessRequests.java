// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import org.crdt4j.spaces.access.AccessLog;

/**
 * Carries the calls of {@link YEditors#accessChangedEverywhere} between servers. An implementation has a listener, which gets the names of
 * the documents in the requests of other servers, and must not block. Thread-safe.
 */
interface AccessRequests {

    /**
     * Stores a request for the other servers, and throws if that fails.
     *
     * @param document a name, or {@link AccessLog#ALL}
     * @param askHere runs on the calling thread, also if the request cannot be stored. The other servers do not wait for it
     */
    void send(String document, Runnable askHere);

    void close();
}
