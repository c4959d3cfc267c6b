// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.socket.SocketSession;

/**
 * A session with queues of its own, so that the thread of the web server need not wait for the application. A {@link Link} calls these
 * methods in place of {@link #receive} and {@link #closed}, from one thread at a time.
 */
public interface QueuedSession extends SocketSession {

    /** Takes the news that a message has begun to arrive in parts. It is the next one that is enqueued. This must not block. */
    default void messageBegins() {}

    /**
     * Adds a message to its queue, and returns a future that completes when the message is handled.
     *
     * @param mayRunHere whether the calling thread may handle a message that is usually quick
     */
    CompletableFuture<Void> enqueue(byte[] message, boolean mayRunHere);

    /** Ends the session after the queued messages, and returns a future that completes then. */
    CompletableFuture<Void> enqueueClose();

    /**
     * Takes the news that the server stops, on any thread and without blocking. A session whose peer repeats what was not answered drops its
     * queued messages, and lets {@link #enqueueClose} complete without waiting for the application.
     */
    default void serverStops() {}

    /** Returns whether text messages are dropped. Otherwise one closes the socket. It may be called on any thread. */
    default boolean ignoresText() {
        return false;
    }
}
