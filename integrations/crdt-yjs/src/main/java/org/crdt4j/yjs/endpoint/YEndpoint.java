// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;

/**
 * Lets browsers edit the documents of a replica: the server side of {@code y-websocket}. It has no sockets and no threads. A web server
 * calls {@link #open} for each WebSocket, passes incoming messages to the session, and sends the session's messages. Thread-safe.
 *
 * <p>If the replicas of several nodes are synchronised, browsers at different nodes edit the same document, and see each other's names and
 * cursors.
 *
 * @param <U> the web server's class for users
 */
public final class YEndpoint<U> {

    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int MESSAGES_IN_A_DOCUMENT = 16;

    private final Replica replica;
    private final BiFunction<? super String, ? super U, YAccess> access;
    private final int maxMessageBytes;
    private final LongSupplier nanoTime;
    private final Map<String, Room> rooms = new HashMap<>();

    /**
     * Creates an endpoint that accepts messages of up to 1 MiB, and lets browsers fill documents up to 16 MiB.
     *
     * @param replica holds the documents
     * @param access returns the rights of a user to a document, given its name
     */
    public YEndpoint(Replica replica, BiFunction<? super String, ? super U, YAccess> access) {
        this(replica, access, MAX_MESSAGE_BYTES);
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
        this(replica, access, maxMessageBytes, System::nanoTime);
    }

    YEndpoint(
            Replica replica,
            BiFunction<? super String, ? super U, YAccess> access,
            int maxMessageBytes,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.replica = Objects.requireNonNull(replica, "replica");
        this.access = Objects.requireNonNull(access, "access");
        this.maxMessageBytes = maxMessageBytes;
    }

    int maxMessageBytes() {
        return maxMessageBytes;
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
        ReplicatedYDocument named = ReplicatedYDocument.of(replica, document);
        YSession session;
        synchronized (rooms) {
            Room room = rooms.get(document);
            if (room == null || !room.isOf(named)) {
                int maxDocumentBytes = (int) Math.min((long) MESSAGES_IN_A_DOCUMENT * maxMessageBytes, 1 << 30);
                room = new Room(named, new SharedPresence(replica, document, nanoTime), maxDocumentBytes);
                rooms.put(document, room);
            }
            session = new YSession(this, room, connection, allowed);
            room.sessions.add(session);
        }
        session.begin();
        return session;
    }

    /**
     * Sends deferred data: the missing changes to slow browsers, if their connections are ready, and the current cursors to other nodes.
     * Call it about ten times per second. It costs almost nothing if there is nothing to send.
     */
    public void resume() {
        List<Room> open;
        synchronized (rooms) {
            open = List.copyOf(rooms.values());
        }
        open.forEach(Room::resume);
    }

    /**
     * Returns how many browsers have a document open here.
     *
     * @param document its name
     * @return their number
     */
    public int sessions(String document) {
        synchronized (rooms) {
            Room room = rooms.get(document);
            return room == null ? 0 : room.sessions.size();
        }
    }

    void leave(Room room, YSession session) {
        room.leave(session);
        synchronized (rooms) {
            if (room.sessions.isEmpty()) {
                rooms.remove(room.document.name(), room);
                room.close();
            }
        }
    }
}
