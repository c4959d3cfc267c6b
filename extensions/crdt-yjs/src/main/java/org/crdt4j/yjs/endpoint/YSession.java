// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.yjs.DeletedDocumentException;
import org.crdt4j.yjs.UpdateSize;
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

    private static final int LONGEST_KEYSTROKE = 1_000;
    private static final int LONGEST_KEPT_REQUEST = 64 << 10;

    /* A browser with edits for which there was no room is asked again a second later for each 100 KB. */
    private static final long RETRY_NANOS_A_BYTE = 10_000;

    /** Who is at the browser. The author is the name for the history. */
    record Editor(YAccess access, @Nullable Object user, String author) {}

    final Sender sender;
    private final Room room;
    private final Protocol protocol;
    private volatile Editor editor;

    /* The fields below belong to the queue that handles the browser's messages: this one, or that of the DocumentConnection. */
    private final SerialQueue received = SerialQueue.direct();

    /* After a deletion, this is false until the browser has sent its state vector. */
    private boolean isAdmitted;
    private boolean hasAsked;
    private boolean hasCopy;

    /* The acknowledgements that are due after the next SyncStep2: one for that message, and one for each refused update that it includes. */
    private int dueAcknowledgements;

    /* The state vector of a Hocuspocus provider, until its SyncStep2. */
    private byte @Nullable [] countsFrom;

    /* from the browser's first state vector until its first SyncStep2, which has all that it has sent before */
    private @Nullable OfflineEdits offlineEdits;
    private boolean hasAnswered;

    /* why the edits of this browser are refused, or null if there is room for them */
    private @Nullable Shortage shortage;

    YSession(Room room, YConnection connection, Protocol protocol, Editor editor) {
        this.room = room;
        this.protocol = protocol;
        this.editor = editor;
        this.sender = new Sender(room, connection, this::fail, () -> room.leave(this));
        this.isAdmitted = !room.followsADeletion();
        if (isAdmitted) {
            sender.admit();
        }
    }

    void begin() {
        if (editor.access == YAccess.NONE) {
            sender.close(FORBIDDEN, "no access to this document");
            return;
        } else if (room.isNameClosed) {
            room.rooms.logClosedName(room.name);
            sender.close(DELETED, "the document was deleted");
            return;
        }
        guard(() -> {
            if (protocol == Protocol.Y_WEBSOCKET) {
                byte[] question = Messages.sync(Messages.STATE_VECTOR, room.document.read(YDocument::stateVector));
                room.afterStoring(0, () -> sender.send(question));
            }
            Map<Long, ClientState> present = room.presence();
            if (!present.isEmpty()) {
                sender.send(Messages.presence(present));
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
            sender.close(FORBIDDEN, "access to this document was revoked");
        } else if (next.access == YAccess.WRITE && before != YAccess.WRITE) {
            sender.askForEdits();
        }
    }

    boolean isAdmitted() {
        return isAdmitted;
    }

    /** Returns whether the browser had some of the document when it asked for the rest. */
    boolean hasCopy() {
        return hasCopy;
    }

    ClientState.Origin origin() {
        Editor present = editor;
        return new ClientState.Origin(present.user, present.access == YAccess.WRITE);
    }

    /**
     * Handles a binary message of the browser. One that is invalid or too large changes nothing and closes the connection. Edits for which the
     * user has no right or the document no room are refused without closing it. A lack of heap closes it with a code after which the browser
     * reconnects and sends its edits again. An empty message is a heartbeat, and is ignored.
     */
    public void receive(byte[] message) {
        int limit = room.rooms.limits.messageBytes();
        if (message.length > limit) {
            sender.close(TOO_LARGE, "the message has more than " + limit + " bytes");
        } else if (message.length > 0) {
            try {
                ByteInput in = new ByteInput(message);
                Runnable taking = () -> take(in.number(), in);
                received.execute(() -> guard(taking));
            } catch (Error error) {
                sender.closeAfter(error);
            }
        }
    }

    /** Handles a message whose kind is read already. */
    void receive(long kind, ByteInput in) {
        guard(() -> take(kind, in));
    }

    private void guard(Runnable action) {
        if (sender.isClosed()) {
            return;
        }
        try {
            action.run();
            sender.resume();
        } catch (RuntimeException failure) {
            sender.fail(failure);
        } catch (Error error) {
            sender.closeAfter(error);
        }
    }

    private void fail(RuntimeException failure) {
        if (failure instanceof DeletedDocumentException) {
            sender.closeWithRoom(DELETED);
        } else if (failure instanceof CrdtException refusal) {
            sender.close(
                    refusal instanceof CorruptDataException ? INVALID : TOO_LARGE,
                    String.valueOf(refusal.getMessage()));
        } else if (!sender.isClosed()) { // otherwise the document may have been unloaded meanwhile
            LOGGER.log(Level.ERROR, "serving a browser of the document '" + room.name + "' failed", failure);
            sender.close(FAILED, "the server failed");
        }
    }

    /* Applications send kinds of their own, which the server of y-websocket ignores too. */
    private void take(long kind, ByteInput in) {
        if (kind == Messages.SYNC) {
            sync(in.number(), in.octets());
        } else if (kind == Messages.PRESENCE) {
            renew(room.takePresence(in.octets(), this));
        } else if (kind == Messages.ASK_PRESENCE) {
            Map<Long, ClientState> all = room.presence();
            sender.sendWithBacklog(false, backlog -> backlog.addPresence(all));
        }
    }

    /* A browser that hears of its own removal raises its clock. Otherwise the others would ignore it for up to 15 seconds. */
    void renew(Map<Long, ClientState> stale) {
        if (!stale.isEmpty()) {
            sender.send(Messages.presence(stale));
            if (protocol == Protocol.HOCUSPOCUS) { // y-websocket sends the new state unasked
                sender.send(new byte[] {Messages.ASK_PRESENCE});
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
        OldCopies known = room.oldCopies();
        OldCopies copies = known.recognisesStateVector(stateVector) ? room.currentOldCopies() : known;
        if (!isAdmitted && copies.suspects(stateVector)) {
            sender.close(DELETED, "the document was deleted");
            return;
        }
        isAdmitted = true;
        boolean isUrgent = !hasAsked && protocol == Protocol.Y_WEBSOCKET;
        if (!hasAsked && !hasAnswered && stateVector.length > 1 && stateVector.length <= LONGEST_KEPT_REQUEST) {
            offlineEdits = new OfflineEdits(stateVector);
        }
        // The edits that y-websocket sends before the first content are put off, and it has to send them before it is
        // "synced".
        boolean asks = protocol == Protocol.HOCUSPOCUS || room.backend.awaitsFirstContent();
        hasAsked = true;
        hasCopy = stateVector.length > 1;
        dueAcknowledgements = 1; // as the provider sets its count of unsynchronised changes
        countsFrom = protocol == Protocol.HOCUSPOCUS && stateVector.length <= LONGEST_KEPT_REQUEST ? stateVector : null;
        sender.answer(stateVector, asks, isUrgent);
    }

    private void update(byte[] update, boolean isAnswer) {
        Editor author = editor;
        if (isAnswer) {
            countsFrom = null;
            offlineEdits = null;
            hasAnswered = true;
        }
        if (room.backend.closeCode() != 0) {
            sender.closeWithRoom(room.backend.closeCode());
        } else if (isOldCopy(update)) {
            takeOldCopy(update, isAnswer);
        } else if (author.access != YAccess.WRITE) {
            takeFromReader(update, isAnswer);
        } else if (room.backend.awaitsFirstContent()) {
            putOff(update, isAnswer);
        } else if (offlineEdits != null && offlineEdits.wouldBeOvertakenBy(update, room.document)) {
            acknowledgeWithNextAnswer(update, isAnswer);
        } else if (!applyIfThereIsRoom(update, isAnswer, author)) {
            deny(update, isAnswer, Objects.requireNonNull(shortage).denial());
        }
    }

    private boolean isOldCopy(byte[] update) {
        return room.oldCopies().recognisesUpdate(update)
                && (!room.backend.isLoaded() || room.currentOldCopies().recognisesUpdate(update));
    }

    /* The first content may turn out to have the same edits, and it may have arrived since the last check. */
    private void takeOldCopy(byte[] update, boolean isAnswer) {
        if (room.backend.isLoaded() && room.oldCopies().recognisesUpdate(update)) {
            sender.closeOldCopy();
        } else {
            putOff(update, isAnswer);
        }
    }

    /* A provider also sends the local copy of its page as an update, if that copy is read after the socket has opened. */
    private void takeFromReader(byte[] update, boolean isAnswer) {
        if (hasNothingNew(update)) {
            acknowledge(update, isAnswer);
        } else if (!room.backend.isLoaded()) {
            putOff(update, isAnswer);
        } else {
            deny(update, isAnswer, Messages.denied("this document is read-only"));
        }
    }

    private boolean applyIfThereIsRoom(byte[] update, boolean isAnswer, Editor author) {
        if (shortage != null && !isAnswer) {
            sender.documentMayHaveRoom();
            // It comes again with the next answer. A deletion waits too, since it may be half of a move.
            return false;
        }
        WorkingMemory memory = room.rooms.memory;
        UpdateSize size = room.growth.sizeOf(update);
        if (!memory.take(size)) {
            Shortage found = memory.canHold(size) ? Shortage.SHARED_MEMORY : Shortage.EDIT_ABOVE_HEAP_BYTES;
            noteRefusal(update, isAnswer, size, found);
            return false;
        }
        try {
            Growth.Verdict verdict = room.growth.judge(update, size);
            Shortage found = verdict.shortage();
            if (found != null) {
                noteRefusal(update, isAnswer, size, found);
                return false;
            } else if (shortage != null) {
                shortage = null;
                sender.documentHasRoom();
            }
            if (protocol == Protocol.HOCUSPOCUS) { // the provider gets an acknowledgement instead
                sender.expectOwnUpdate(update.length <= LONGEST_KEYSTROKE ? update : null);
            }
            byte[] deletions = verdict.deletionsFirst();
            if (deletions != null) {
                apply(deletions, author);
            }
            apply(update, author);
        } finally {
            memory.release(size);
        }
        acknowledge(update, isAnswer);
        return true;
    }

    /* This may call the application's listeners for the document. */
    private void apply(byte[] update, Editor author) {
        ApplicationCode.run(() -> room.backend.apply(room.document, update, author.author));
    }

    /* A page with a local copy sends all of it. Its answer to the state vector would be smaller. */
    private static boolean isPartlyKnown(UpdateSize size) {
        return size.decoded() - size.inserted() > WorkingMemory.FREE_BYTES;
    }

    private void noteRefusal(byte[] update, boolean isAnswer, UpdateSize size, Shortage found) {
        Shortage cause = !found.mayPass() && !isAnswer && isPartlyKnown(size) ? Shortage.REPEATED_CONTENT : found;
        sender.documentIsFull(
                room.rooms.nanoTime.getAsLong() + Sender.RETRY_NANOS + RETRY_NANOS_A_BYTE * update.length);
        if (cause.mayPass()) {
            sender.documentMayHaveRoom();
        }
        if (cause != shortage) {
            LOGGER.log(
                    Level.WARNING,
                    () -> "the document '" + room.name + "' " + cause.describe(room.rooms.limits, update.length));
            if (protocol == Protocol.HOCUSPOCUS && cause != Shortage.REPEATED_CONTENT) {
                sender.sendRefusal(cause.statelessMessage());
            }
        }
        shortage = cause;
    }

    /* The browser keeps the update, and is asked for it when the document is loaded. */
    private void putOff(byte[] update, boolean isAnswer) {
        acknowledgeWithNextAnswer(update, isAnswer);
        sender.askForEdits();
    }

    private void acknowledgeWithNextAnswer(byte[] update, boolean isAnswer) {
        dueAcknowledgements += isAnswer || !isCounted(update) ? 0 : 1;
    }

    /* A local copy may be as large as the document. If all of its items are known, only its deletions are decoded. */
    private boolean hasNothingNew(byte[] update) {
        int limit = room.rooms.limits.metadataBytes();
        boolean isLargeCopy = update.length > limit
                && room.document.read(present -> UpdateSize.of(update, present).inserted() == 0);
        byte[] rest = isLargeCopy ? UpdateSize.deletionsOf(update) : update;
        if (rest.length > limit) {
            return false;
        }
        UpdateSize size = room.growth.sizeOf(rest);
        if (!room.rooms.memory.take(size)) {
            return false;
        }
        try {
            return !room.document.read(present -> present.isNews(rest));
        } finally {
            room.rooms.memory.release(size);
        }
    }

    /*
     * A provider counts from its state vector on, but sends what it has queued after that. An acknowledgement of such an update would make it report
     * a later one as stored. An update that only deletes does not show its age.
     */
    private boolean isCounted(byte[] update) {
        byte[] stateVector = countsFrom;
        return hasAsked && (stateVector == null || !Messages.beginsWithin(update, stateVector));
    }

    private void acknowledge(byte[] update, boolean isAnswer) {
        if (protocol == Protocol.HOCUSPOCUS && isCounted(update)) {
            int count = isAnswer ? dueAcknowledgements : 1;
            dueAcknowledgements -= isAnswer ? count : 0;
            room.afterStoring(0, () -> sender.acknowledge(count));
        }
    }

    private void deny(byte[] update, boolean isAnswer, byte[] denial) {
        if (protocol == Protocol.HOCUSPOCUS) {
            acknowledgeWithNextAnswer(update, isAnswer);
            sender.sendIfReady(Messages.status(false));
        } else {
            sender.sendRefusal(denial);
        }
    }

    /** Runs an action when the edits so far are stored and acknowledged. */
    void afterStoring(Runnable action) {
        guard(() -> room.afterStoring(0, action));
    }

    void sendStateless(byte[] message) {
        if (protocol == Protocol.HOCUSPOCUS) {
            sender.send(message);
        }
    }

    /**
     * Sends a slow browser the changes that it lacks, if the connection is {@linkplain YConnection#isReady ready}. Call it when the socket
     * is writable again, or use {@link YEndpoint#resume}.
     */
    public void resume() {
        sender.resume();
    }

    /** Ends the session after the socket was closed, and removes the user for the others. Further calls have no effect. */
    @Override
    public void close() {
        sender.close();
    }
}
