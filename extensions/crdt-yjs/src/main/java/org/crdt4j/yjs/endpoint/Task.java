// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import org.crdt4j.spaces.threads.SerialQueue;

/**
 * What a socket has to do for one of its documents.
 *
 * @param queue the queue of the document
 * @param isSlow whether the action calls the access function or the listener for stateless messages
 */
record Task(SerialQueue queue, boolean isSlow, Runnable action) {}
