// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.yjs.DeletedDocumentException;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.jspecify.annotations.Nullable;

/**
 * The session of a browser that has a document open. Thread-safe. The web server passes it the browser's messages, and closes it when the
 * socket is closed.
 */
public final class YSession implements AutoCloseable {

    /** The close code for invalid messages. */
    public static final int INVALID = 4400;

    /** The close code for users who may not read the document. */
    public static final int FORBIDDEN = 4403;

    /** The close code for browsers whose document was deleted. The page has to discard its copy. */
    public static final int DELETED = 4410;

    /** The close code for messages that exceed a limit. */
    public static final int TOO_LARGE = 4413;

    private static final int FAILED = 1011;
    private static final int LONGEST_REASON = 110;
    private static final Logger LOGGER = System.getLogger("org.crdt4j.yjs");

    private final YEndpoint<?> endpoint;
    private final Room room;
    private final YConnection connection;
    private volatile YAccess access;

    /* False until it is known that the browser has no copy of a deleted document of this name. */
    private volatile boolean isAdmitted;

    /* Guarded by this. The backlog is null if the browser is up to date. */
    private @Nullable Backlog backlog;
    private boolean hasAsked;
    private boolean closed;

    YSession(YEndpoint<?> endpoint, Room room, YConnection connection, YAccess access) {
        this.endpoint = endpoint;
        this.room = room;
        this.connection = connection;
        this.access = access;
        this.isAdmitted = room.document.generation() == 0;
    }

    void begin() {
        if (access == YAccess.NONE) {
            refuse(FORBIDDEN, "no access to this document");
            return;
        }
        guard(() -> {
            send(Messages.sync(Messages.STATE_VECTOR, room.document.read(YDocument::stateVector)));
            send(room.presence());
        });
    }

    /**
     * Changes the rights of the user.
     *
     * @param newAccess the new rights; {@link YAccess#NONE} closes the connection
     */
    public void setAccess(YAccess newAccess) {
        access = Objects.requireNonNull(newAccess, "newAccess");
        if (newAccess == YAccess.NONE) {
            refuse(FORBIDDEN, "access to this document was revoked");
        }
    }

    /**
     * Handles a binary message of the browser. A message that is invalid or exceeds a limit changes nothing and closes the connection.
     */
    public void receive(byte[] message) {
        if (isClosed()) {
            return;
        }
        if (message.length > endpoint.maxMessageBytes()) {
            refuse(TOO_LARGE, "the message has more than " + endpoint.maxMessageBytes() + " bytes");
            return;
        }
        guard(() -> take(new ByteInput(message)));
        resume();
    }

    private void guard(Runnable action) {
        try {
            action.run();
        } catch (DeletedDocumentException deleted) {
            refuseAsDeleted();
        } catch (CorruptDataException refusal) {
            refuse(INVALID, String.valueOf(refusal.getMessage()));
        } catch (CrdtException refusal) {
            refuse(TOO_LARGE, String.valueOf(refusal.getMessage()));
        } catch (RuntimeException failure) {
            LOGGER.log(
                    Level.ERROR, "serving a browser of the document ''" + room.document.name() + "'' failed", failure);
            refuse(FAILED, "the server failed");
        }
    }

    private void take(ByteInput in) {
        long kind = in.number();
        if (kind == Messages.SYNC) {
            sync(in.number(), in.octets());
        } else if (kind == Messages.PRESENCE) {
            room.takePresence(in.octets(), this);
        } else if (kind == Messages.ASK_PRESENCE) {
            Map<Long, ClientState> all = room.presence();
            synchronized (this) {
                backlog().addPresence(all);
            }
        } else {
            throw ByteInput.corrupt("a message of the unknown kind " + kind);
        }
    }

    private void sync(long step, byte[] content) {
        if (step == Messages.STATE_VECTOR) {
            request(content);
        } else if (step > Messages.UPDATE) {
            throw ByteInput.corrupt("a sync message of the unknown kind " + step);
        } else if (!isAdmitted) {
            throw ByteInput.corrupt("an update before the state vector");
        } else if (access == YAccess.WRITE) {
            room.growth.check(content);
            room.document.apply(content);
        } else if (step == Messages.UPDATE && connection.isReady()) {
            send(Messages.denied("this document is read-only"));
        }
    }

    /* Only the first request is answered at once, so that a browser that does not read cannot fill a queue with answers. */
    private void request(byte[] stateVector) {
        if (!isAdmitted && !admit(Messages.clocksOf(stateVector).keySet())) {
            refuseAsDeleted();
            return;
        }
        synchronized (this) {
            if (hasAsked) {
                backlog().request = stateVector;
                return;
            }
            hasAsked = true;
        }
        answer(stateVector);
    }

    /* A copy of the present document shares a client with it; a copy of a deleted one does not. */
    private boolean admit(Set<Long> clients) {
        Set<Long> known =
                Messages.clocksOf(room.document.read(YDocument::stateVector)).keySet();
        isAdmitted = clients.isEmpty() || !Collections.disjoint(clients, known);
        return isAdmitted;
    }

    private void answer(byte[] stateVector) {
        send(Messages.sync(Messages.ANSWER, room.document.read(document -> document.updateSince(stateVector))));
    }

    private void send(Map<Long, ClientState> presence) {
        if (!presence.isEmpty()) {
            send(Messages.presence(presence));
        }
    }

    private void send(byte[] message) {
        deliver(() -> connection.send(message));
    }

    /* A socket that is closing may throw an exception. That must not keep a change from the other browsers. */
    private void deliver(Runnable sending) {
        try {
            synchronized (this) {
                if (!closed) {
                    sending.run();
                }
            }
        } catch (RuntimeException failure) {
            LOGGER.log(Level.DEBUG, "sending to a browser failed", failure);
            refuse(FAILED, "sending failed");
        }
    }

    /** Sends an update that begins at these clocks, or records that the browser lacks it. */
    void sendUpdate(byte[] message, Map<Long, Integer> clocks) {
        if (isAdmitted) {
            sendOrDefer(message, deferred -> deferred.addChange(clocks));
        }
    }

    /** Sends the message with these awareness states, or records that the browser lacks them. */
    void sendPresence(byte[] message, Map<Long, ClientState> states) {
        sendOrDefer(message, deferred -> deferred.addPresence(states));
    }

    private void sendOrDefer(byte[] message, Consumer<Backlog> defer) {
        deliver(() -> {
            if (backlog == null && connection.isReady()) {
                connection.send(message);
            } else {
                defer.accept(backlog());
            }
        });
        resume();
    }

    private Backlog backlog() {
        if (backlog == null) {
            backlog = new Backlog();
        }
        return backlog;
    }

    /**
     * Sends a slow browser the changes that it lacks, if the connection is {@linkplain YConnection#isReady ready}. Call it when the socket
     * is writable again, or use {@link YEndpoint#resume}.
     */
    public void resume() {
        guard(() -> {
            Backlog missing = takeBacklog();
            if (missing != null) {
                catchUp(missing);
            }
        });
    }

    private synchronized @Nullable Backlog takeBacklog() {
        Backlog missing = backlog;
        if (missing == null || closed || !connection.isReady()) {
            return null;
        }
        backlog = null;
        return missing;
    }

    private void catchUp(Backlog missing) {
        Map<Long, Integer> clocks = missing.clocks;
        if (missing.request != null) {
            answer(missing.request);
        }
        if (clocks != null) {
            byte[] update = room.document.read(
                    document -> document.updateSince(Messages.lower(document.stateVector(), clocks)));
            send(Messages.sync(Messages.UPDATE, update));
        }
        send(missing.presence);
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    void refuseAsDeleted() {
        refuse(DELETED, "the document was deleted");
    }

    private void refuse(int code, String reason) {
        if (end()) {
            try {
                connection.close(code, reason.length() > LONGEST_REASON ? reason.substring(0, LONGEST_REASON) : reason);
            } catch (RuntimeException failure) {
                LOGGER.log(Level.DEBUG, "closing the connection of a browser failed", failure);
            }
            endpoint.leave(room, this);
        }
    }

    /* returns whether the session was open */
    private synchronized boolean end() {
        boolean wasOpen = !closed;
        closed = true;
        backlog = null;
        return wasOpen;
    }

    /** Ends the session after the socket was closed, and removes the user for the others. Further calls have no effect. */
    @Override
    public void close() {
        if (end()) {
            endpoint.leave(room, this);
        }
    }
}
