// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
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

    /* Browsers reconnect after these two. */
    static final int FAILED = 1011;
    static final int RECONNECT = 1012;

    static final Logger LOGGER = System.getLogger("org.crdt4j.yjs");

    private static final int LONGEST_REASON = 110;
    private static final int LONGEST_KEYSTROKE = 1_000;
    private static final int LONGEST_KEPT_REQUEST = 64 << 10;

    /* A browser with edits for which there was no room is asked again after this, and a second for each 100 KB. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_NANOS_A_BYTE = 10_000;

    /** Who is at the browser. The author is the name for the history. */
    record Editor(YAccess access, @Nullable Object user, String author) {}

    private final Outlet outlet;
    private final Room room;
    private final YConnection connection;
    private final Protocol protocol;
    private volatile Editor editor;

    /* False until it is known that the browser has no copy of a deleted document of this name. */
    private volatile boolean isAdmitted;
    private volatile boolean hasAsked;
    private volatile boolean hasCopy;

    /* The receipts that the browser's next answer earns: that for the answer itself, and those of refused updates, which it includes. */
    private final AtomicInteger owed = new AtomicInteger();
    private volatile byte @Nullable [] lastUpdate;

    /* The state vector of a Hocuspocus provider, until its answer. */
    private volatile byte @Nullable [] countsFrom;

    /* Whether an update was refused for lack of room, and whether anything has changed since. */
    private volatile boolean isFull;
    private volatile boolean mayHaveRoom;
    private volatile long retryAt;

    YSession(Room room, YConnection connection, Protocol protocol, Editor editor) {
        this.room = room;
        this.connection = connection;
        this.protocol = protocol;
        this.editor = editor;
        this.outlet = new Outlet(room, connection, () -> refuse(FAILED, "sending failed"));
        this.isAdmitted = !room.followsADeletion();
    }

    void begin() {
        if (editor.access == YAccess.NONE) {
            refuse(FORBIDDEN, "no access to this document");
            return;
        }
        guard(() -> {
            if (protocol == Protocol.Y_WEBSOCKET) {
                byte[] question = Messages.sync(Messages.STATE_VECTOR, room.document.read(YDocument::stateVector));
                room.afterStoring(0, () -> outlet.send(question));
            }
            Map<Long, ClientState> present = room.presence();
            if (!present.isEmpty()) {
                outlet.send(Messages.presence(present));
            }
        });
    }

    /**
     * Changes the rights of the user. A browser that may write again is asked for the edits that were refused.
     *
     * @param newAccess the new rights; {@link YAccess#NONE} closes the connection
     */
    public void setAccess(YAccess newAccess) {
        Editor before = editor;
        setEditor(new Editor(Objects.requireNonNull(newAccess, "newAccess"), before.user, before.author));
    }

    void setEditor(Editor next) {
        YAccess before = editor.access;
        editor = next;
        if (next.access == YAccess.NONE) {
            refuse(FORBIDDEN, "access to this document was revoked");
        } else if (next.access == YAccess.WRITE && before != YAccess.WRITE) {
            askAgain();
        }
    }

    private void askAgain() {
        if (isAdmitted) {
            outlet.defer(backlog -> backlog.asks = true);
            resume();
        }
    }

    boolean isAdmitted() {
        return isAdmitted;
    }

    /** Returns whether the browser had some of the document when it asked for the rest. */
    boolean hasCopy() {
        return hasCopy;
    }

    ClientState.Sender sender() {
        Editor present = editor;
        return new ClientState.Sender(present.user, present.access == YAccess.WRITE);
    }

    /**
     * Handles a binary message of the browser. One that is invalid or too large changes nothing and closes the connection. Edits for which the
     * user has no right or the document no room are refused without closing it.
     */
    public void receive(byte[] message) {
        int limit = room.rooms.limits.messageBytes();
        if (message.length > limit) {
            refuse(TOO_LARGE, "the message has more than " + limit + " bytes");
        } else {
            ByteInput in = new ByteInput(message);
            guard(() -> take(in.number(), in));
        }
    }

    /** Handles a message whose kind is read already. */
    void receive(long kind, ByteInput in) {
        guard(() -> take(kind, in));
    }

    private void guard(Runnable action) {
        if (outlet.isClosed()) {
            return;
        }
        try {
            action.run();
            outlet.resume(false);
        } catch (DeletedDocumentException deleted) {
            end(DELETED);
        } catch (CorruptDataException refusal) {
            refuse(INVALID, String.valueOf(refusal.getMessage()));
        } catch (CrdtException refusal) {
            refuse(TOO_LARGE, String.valueOf(refusal.getMessage()));
        } catch (RuntimeException failure) {
            if (!outlet.isClosed()) { // otherwise the document may have been unloaded meanwhile
                LOGGER.log(Level.ERROR, "serving a browser of the document '" + room.name + "' failed", failure);
                refuse(FAILED, "the server failed");
            }
        }
    }

    private void take(long kind, ByteInput in) {
        if (kind == Messages.SYNC) {
            sync(in.number(), in.octets());
        } else if (kind == Messages.PRESENCE) {
            renew(room.takePresence(in.octets(), this));
        } else if (kind == Messages.ASK_PRESENCE) {
            Map<Long, ClientState> all = room.presence();
            outlet.defer(backlog -> backlog.addPresence(all));
        } else {
            throw ByteInput.corrupt("a message of the unknown kind " + kind);
        }
    }

    /* A browser that hears of its own removal raises its clock. Otherwise the others would ignore it for up to 15 seconds. */
    void renew(Map<Long, ClientState> stale) {
        if (!stale.isEmpty()) {
            outlet.send(Messages.presence(stale));
            if (protocol == Protocol.HOCUSPOCUS) { // y-websocket sends the new state unasked
                outlet.send(new byte[] {Messages.ASK_PRESENCE});
            }
        }
    }

    private void sync(long step, byte[] content) {
        if (step == Messages.STATE_VECTOR) {
            request(content);
        } else if (step > Messages.UPDATE) {
            throw ByteInput.corrupt("a sync message of the unknown kind " + step);
        } else if (isAdmitted) {
            update(content, step == Messages.ANSWER);
        } else if (protocol
                == Protocol.Y_WEBSOCKET) { // a Hocuspocus provider sends what it has queued, and then all again
            throw ByteInput.corrupt("an update before the state vector");
        }
    }

    /* Only the first request is answered at once, so that a browser that does not read cannot fill a queue with answers. */
    private void request(byte[] stateVector) {
        if (stateVector.length > room.rooms.limits.metadataBytes()) {
            throw new LimitExceededException("a state vector of " + stateVector.length + " bytes");
        }
        if (!isAdmitted && !admit(Messages.clocksOf(stateVector).keySet())) {
            refuse(DELETED, "the document was deleted");
            return;
        }
        boolean isUrgent = !hasAsked && protocol == Protocol.Y_WEBSOCKET;
        hasAsked = true;
        hasCopy = stateVector.length > 1;
        owed.set(1); // as the provider sets its count of unsynchronised changes
        countsFrom = protocol == Protocol.HOCUSPOCUS && stateVector.length <= LONGEST_KEPT_REQUEST ? stateVector : null;
        outlet.defer(backlog -> {
            backlog.request = stateVector;
            backlog.asks |= protocol == Protocol.HOCUSPOCUS;
        });
        outlet.resume(isUrgent);
    }

    /* A copy of the present document shares a client with it, or has only edits of newcomers; a copy of a deleted one does not. */
    private boolean admit(Set<Long> clients) {
        Set<Long> known =
                Messages.clocksOf(room.document.read(YDocument::stateVector)).keySet();
        isAdmitted = clients.stream().allMatch(room::hasAdmitted) || !Collections.disjoint(clients, known);
        return isAdmitted;
    }

    private void update(byte[] update, boolean isAnswer) {
        Editor sender = editor;
        if (isAnswer) {
            countsFrom = null;
        }
        if (room.place.closeCode() != 0) {
            end(room.place.closeCode());
        } else if (sender.access != YAccess.WRITE) {
            if (isAnswer && protocol == Protocol.HOCUSPOCUS && hasNothingNew(update)) {
                acknowledge(update, true);
            } else {
                deny(update, isAnswer, "this document is read-only");
            }
        } else if (hasRoom(update, isAnswer)) {
            lastUpdate = protocol == Protocol.HOCUSPOCUS && update.length <= LONGEST_KEYSTROKE ? update : null;
            room.place.apply(room.document, update, sender.author);
            acknowledge(update, isAnswer);
        } else {
            deny(update, isAnswer && protocol == Protocol.HOCUSPOCUS, "this document is full");
        }
    }

    private boolean hasNothingNew(byte[] answer) {
        return answer.length <= room.rooms.limits.metadataBytes()
                && !room.document.read(present -> present.isNews(answer));
    }

    /* After a refusal, later insertions could only wait for the missing one. They come again with the next answer. */
    private boolean hasRoom(byte[] update, boolean isAnswer) {
        if (isFull && !isAnswer) {
            mayHaveRoom = true;
            return Growth.onlyDeletes(update) && room.growth.admits(update);
        }
        boolean hasRoom = room.growth.admits(update);
        if (!hasRoom) {
            retryAt = room.rooms.nanoTime.getAsLong() + RETRY_NANOS + RETRY_NANOS_A_BYTE * update.length;
            mayHaveRoom = false;
            if (!isFull) {
                LOGGER.log(Level.WARNING, () -> "the document '" + room.name + "' is full: edits are refused");
            }
        }
        isFull = !hasRoom;
        return hasRoom;
    }

    /*
     * A provider counts from its state vector on, but sends what it has queued after that. A receipt for such an update would make it report
     * a later one as stored. An update that only deletes does not show its age.
     */
    private boolean isCounted(byte[] update) {
        byte[] stateVector = countsFrom;
        return hasAsked && (stateVector == null || !Messages.beginsWithin(update, stateVector));
    }

    private void acknowledge(byte[] update, boolean isAnswer) {
        if (protocol == Protocol.HOCUSPOCUS && isCounted(update)) {
            int count = isAnswer ? owed.getAndSet(0) : 1;
            room.afterStoring(0, () -> outlet.sendReceipts(count));
        }
    }

    private void deny(byte[] update, boolean isAnswer, String reason) {
        if (protocol == Protocol.HOCUSPOCUS) {
            owed.addAndGet(isAnswer || !isCounted(update) ? 0 : 1);
            outlet.sendIfReady(Messages.status(false));
        } else if (!isAnswer) {
            outlet.sendIfReady(Messages.denied(reason));
        }
    }

    /** Sends a stored change. The author gets it too, unless it gets a receipt for exactly this update. */
    void sendUpdate(byte[] message, Map<Long, Integer> clocks) {
        if (isFull) {
            mayHaveRoom = true;
        }
        if (isAdmitted && !endsWith(message, lastUpdate)) {
            outlet.sendUpdate(message, clocks);
            resume();
        }
    }

    void sendPresence(byte[] message, Map<Long, ClientState> states) {
        outlet.sendPresence(message, states);
        resume();
    }

    private static boolean endsWith(byte[] message, byte @Nullable [] update) {
        int start = update == null ? -1 : message.length - update.length;
        return update != null
                && start == (update.length < 128 ? 3 : 4)
                && Arrays.equals(message, start, message.length, update, 0, update.length);
    }

    void sendStateless(byte[] message) {
        if (protocol == Protocol.HOCUSPOCUS) {
            outlet.send(message);
        }
    }

    /**
     * Sends a slow browser the changes that it lacks, if the connection is {@linkplain YConnection#isReady ready}. Call it when the socket
     * is writable again, or use {@link YEndpoint#resume}.
     */
    public void resume() {
        guard(() -> {});
    }

    void tick(long now) {
        if (isFull && mayHaveRoom && now - retryAt >= 0) {
            mayHaveRoom = false;
            retryAt = now + RETRY_NANOS;
            askAgain();
        }
        resume();
        outlet.keepAlive(now);
    }

    /** Closes the connection because the room has ended. A browser that has not seen the deleted document may try the next one. */
    void end(int code) {
        if (code == DELETED && outlet.isSynchronised()) {
            refuse(DELETED, "the document was deleted");
        } else {
            refuse(RECONNECT, "the document is loaded again");
        }
    }

    void refuse(int code, String reason) {
        if (outlet.close()) {
            try {
                connection.close(code, reason.length() > LONGEST_REASON ? reason.substring(0, LONGEST_REASON) : reason);
            } catch (RuntimeException failure) {
                LOGGER.log(Level.DEBUG, "closing the connection of a browser failed", failure);
            }
            room.leave(this);
        }
    }

    /** Ends the session after the socket was closed, and removes the user for the others. Further calls have no effect. */
    @Override
    public void close() {
        if (outlet.close()) {
            room.leave(this);
        }
    }
}
