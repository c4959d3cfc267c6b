// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The messages of one socket that have begun to arrive in parts, and are not finished. The end of a grant waits for them. Thread-safe. */
final class Uploads {

    /* the times at which they began */
    private final Queue<Long> unfinished = new ConcurrentLinkedQueue<>();

    void add(long beganAt) {
        unfinished.add(beganAt);
    }

    void finish(long beganAt) {
        unfinished.remove(beganAt);
    }

    boolean hasOneFromBefore(long time) {
        return unfinished.stream().anyMatch(beganAt -> beganAt - time < 0);
    }
}
