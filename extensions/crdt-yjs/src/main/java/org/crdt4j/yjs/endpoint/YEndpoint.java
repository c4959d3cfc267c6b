// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.deletion.RecordsInObjects;

/**
 * Lets browsers edit the documents of a replica: the server side of {@code y-websocket}. It has no sockets and no threads. A web server
 * calls {@link #open} for each WebSocket, passes incoming messages to the session, and sends the session's messages. Thread-safe.
 *
 * <p>If the replicas of several nodes are synchronised, browsers at different nodes edit the same document, and see each other's names and
 * cursors.
 *
 * <p>{@link YEditors} needs no adapter of your own, and also serves spaces and Hocuspocus providers.
 *
 * @param <U> the web server's class for users
 */
public final class YEndpoint<U> {

    static final LongSupplier CLOCK = System::nanoTime;

    private final BiFunction<? super String, ? super U, YAccess> access;
    private final Replica replica;
    private final Rooms rooms;

    /**
     * Creates an endpoint that lets browsers fill documents up to 16 MiB, even with one message.
     *
     * @param replica holds the documents
     * @param access returns the rights of a user to a document, given its name
     */
    public YEndpoint(Replica replica, BiFunction<? super String, ? super U, YAccess> access) {
        this(replica, access, YLimits.defaults(), CLOCK);
    }

    /**
     * Creates an endpoint.
     *
     * @param replica holds the documents
     * @param access returns the rights of a user to a document, given its name
     * @param maxMessageBytes the size limit for messages of a browser; it limits how much a user can paste at once, or write offline.
     * Browsers can fill a document up to 16 times this size
     */
    public YEndpoint(Replica replica, BiFunction<? super String, ? super U, YAccess> access, int maxMessageBytes) {
        this(replica, access, YLimits.ofMessages(maxMessageBytes), CLOCK);
    }

    YEndpoint(
            Replica replica,
            BiFunction<? super String, ? super U, YAccess> access,
            YLimits limits,
            LongSupplier nanoTime) {
        this.replica = Objects.requireNonNull(replica, "replica");
        this.access = Objects.requireNonNull(access, "access");
        this.rooms = new Rooms(document -> new ReplicaBackend(replica, document, nanoTime), limits, nanoTime);
    }

    /**
     * Starts a session for a browser. If the user has no access, the connection is closed immediately.
     *
     * @param document the name of the document in the replica; it is created by the first edit. If users choose names, add a prefix, so
     * that they cannot access other objects
     * @param user the user, authenticated by the web server
     * @return the session, which receives the browser's messages
     * @throws IllegalArgumentException if the name is invalid for the replica
     */
    public YSession open(String document, U user, YConnection connection) {
        YAccess allowed = Objects.requireNonNullElse(access.apply(document, user), YAccess.NONE);
        YSession.Editor editor = new YSession.Editor(allowed, user, "");
        YSession session = rooms.enter(document, room -> new YSession(room, connection, Protocol.Y_WEBSOCKET, editor));
        try {
            session.begin();
        } catch (Error error) {
            session.sender.closeAfter(error);
        }
        return session;
    }

    /**
     * Removes the record of the deleted documents of a name, as {@link YEditors#forgetDeletions} does. <b>A page whose local copy arrives
     * after it has connected can then bring such a document back.</b>
     *
     * @param document the name of the document in the replica
     * @since 2.0.0
     */
    public void forgetDeletions(String document) {
        RecordsInObjects.remove(replica, document);
    }

    /**
     * Sends deferred data: the missing changes to slow browsers, if their connections are ready, and the current cursors to other nodes.
     * Call it about ten times per second. It costs almost nothing if there is nothing to send.
     */
    public void resume() {
        rooms.resume();
    }

    /**
     * Returns the first {@link Error} after which this endpoint cannot be sure that it works. A passing lack of heap is none: it closes the
     * connections that may have lost a message.
     *
     * @return the work and its failure, until a new endpoint is created; empty while all is well
     * @since 1.4.0
     */
    public Optional<String> threadFailure() {
        return rooms.failure.get();
    }

    /**
     * Returns how many browsers have a document open here.
     *
     * @param document its name
     */
    public int sessions(String document) {
        return rooms.sessions(document);
    }
}
