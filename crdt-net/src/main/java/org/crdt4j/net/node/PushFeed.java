// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * Takes the pushes of a replica from the node's first connection on. Until then they would reach no peer, and the replica can tell that its
 * events were not sent, which it needs to recognise a restored backup. Thread-safe.
 */
final class PushFeed implements Subscription {

    private final Participant participant;
    private final Consumer<byte[]> sink;
    private @Nullable Subscription pushes;
    private boolean isClosed;

    PushFeed(Participant participant, Consumer<byte[]> sink) {
        this.participant = participant;
        this.sink = sink;
    }

    /** Throws if the replica is closed or has failed. */
    void check() {
        participant.onPush(sink).close();
    }

    /** Must be called before a connection is used. */
    synchronized void start() {
        if (pushes == null && !isClosed) {
            try {
                pushes = participant.onPush(sink);
            } catch (IllegalStateException closed) { // it makes no more changes; the connection reports it
                isClosed = true;
            }
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (pushes != null) {
            pushes.close();
        }
    }
}
