// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.crdt4j.spaces.threads.RankedLock;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.yjs.YDocument;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a session. A browser that does not read fills no queue: what it lacks is noted, and sent later as one update.
 * Thread-safe. Its queue owns the state and makes all calls of the connection.
 */
final class Sender {

    /** A browser with edits for which the document had no room is asked again after at least this time. */
    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /* Both providers reconnect after 30 seconds without a message. */
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    static final byte[] KEEP_ALIVE = Messages.presence(Map.of());

    private static final int LONGEST_REASON = 110;
    private static final byte[] ACKNOWLEDGEMENT = Messages.status(true);

    private final Room room;
    private final YConnection connection;
    private final Consumer<RuntimeException> failed;
    private final Runnable closed;
    private final SerialQueue queue = SerialQueue.direct();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final Cleanup closing = new Cleanup(this::finishClosing);

    /* What the browser is still to be told. The code is 0 if the socket has closed, and the reason is null if the code implies it. */
    private volatile int closeCode;
    private volatile @Nullable String closeReason;

    /* null if the browser is up to date */
    private @Nullable Backlog backlog;

    /* Whether an answer waits for the store. There is one at a time, however often the browser asks. */
    private boolean isCatchingUp;

    /* whether the browser may get the changes of the document */
    private boolean isAdmitted;

    /* whether the browser has got the answer to its state vector */
    private boolean isSynchronised;

    /* whether the first such answer has been read from the document */
    private boolean hasReadAnswer;

    /* The state vector of the document at that time; null once a later change has come. */
    private byte @Nullable [] firstAnswer;

    /* the browser's latest update, if it need not be sent back */
    private byte @Nullable [] ownUpdate;

    /* Whether an update was refused for lack of room, and whether the document may have shrunk since. */
    private boolean isFull;
    private boolean mayHaveRoom;
    private long retryAt;

    private boolean hasSent = true;
    private long quietAt;

    /**
     * Creates a sender.
     *
     * @param failed called if the document cannot be read
     * @param closed called once, when this is closed
     */
    Sender(Room room, YConnection connection, Consumer<RuntimeException> failed, Runnable closed) {
        this.room = room;
        this.connection = connection;
        this.failed = failed;
        this.closed = closed;
        this.quietAt = room.rooms.nanoTime.getAsLong();
    }

    private void execute(Runnable task) {
        RankedLock.checkNoneHeld("the connection of a browser is called");
        queue.execute(() -> {
            try {
                if (!isClosed()) {
                    task.run();
                }
            } catch (RuntimeException failure) {
                fail(failure);
            } catch (Error error) {
                closeAfter(error);
            }
        });
    }

    /** Closes the connection with the code for a failure. If there is no heap to find that code, the browser is told to reconnect. */
    void fail(RuntimeException failure) {
        try {
            failed.accept(failure);
        } catch (Error error) {
            closeAfter(error);
        }
    }

    /** Sends a message even if the browser is slow. */
    void send(byte[] message) {
        execute(() -> write(message));
    }

    /** Sends a message that a slow browser can do without. */
    void sendIfReady(byte[] message) {
        execute(() -> {
            if (isReady()) {
                write(message);
            }
        });
    }

    /** Says why edits are refused. A slow browser gets only the latest of these messages, when it reads again. */
    void sendRefusal(byte[] message) {
        execute(() -> {
            if (backlog == null && isReady()) {
                write(message);
            } else {
                backlog().refusal = message;
                catchUp(false);
            }
        });
    }

    /** Lets the browser get the changes of the document from now on. */
    void admit() {
        execute(() -> isAdmitted = true);
    }

    /** Notes the update of this browser that is about to be applied; null if it has to be sent back like any other. */
    void expectOwnUpdate(byte @Nullable [] update) {
        execute(() -> ownUpdate = update);
    }

    /** Sends a stored update that begins at these clocks, or notes that the browser lacks it. */
    void sendUpdate(byte[] message, Map<Long, Integer> clocks) {
        execute(() -> writeUpdate(message, clocks));
    }

    /** Does the work of {@link #sendUpdate} and of {@link #sendPresence} with one write to the socket. */
    void sendUpdateAndPresence(
            byte[] update, Map<Long, Integer> clocks, byte[] presence, Map<Long, ClientState> states) {
        execute(() -> connection.sendTogether(() -> {
            writeUpdate(update, clocks);
            writePresence(presence, states);
        }));
    }

    private void writeUpdate(byte[] message, Map<Long, Integer> clocks) {
        mayHaveRoom = true;
        if (!isAdmitted || isInFirstAnswer(clocks) || endsWith(message, ownUpdate)) {
            return;
        } else if (hasReadAnswer && backlog == null && isReady()) {
            write(message);
        } else {
            backlog().addChange(clocks);
            catchUp(false);
        }
    }

    /* An update from before the session may still have waited for the store, and may have content that was deleted before the user got
     * access. So a session begins with the present content, and gets only later updates as they were made. Updates come in their order. */
    private boolean isInFirstAnswer(Map<Long, Integer> clocks) {
        if (firstAnswer == null || clocks.isEmpty()) {
            return false;
        }
        Map<Long, Integer> answered = Messages.clocksOf(firstAnswer);
        boolean isEarlier = clocks.entrySet().stream()
                .allMatch(first -> first.getValue() < answered.getOrDefault(first.getKey(), 0));
        firstAnswer = isEarlier ? firstAnswer : null;
        return isEarlier;
    }

    private static boolean endsWith(byte[] message, byte @Nullable [] update) {
        int start = update == null ? -1 : message.length - update.length;
        return update != null
                && start == (update.length < 128 ? 3 : 4)
                && Arrays.equals(message, start, message.length, update, 0, update.length);
    }

    /** Sends the message with these awareness states, or notes that the browser lacks them. */
    void sendPresence(byte[] message, Map<Long, ClientState> states) {
        execute(() -> writePresence(message, states));
    }

    private void writePresence(byte[] message, Map<Long, ClientState> states) {
        if (backlog == null && isReady()) {
            write(message);
        } else {
            backlog().addPresence(states);
            catchUp(false);
        }
    }

    /** Acknowledges stored updates. A provider then counts as synchronised, so this waits for the answer to its state vector. */
    void acknowledge(int count) {
        execute(() -> writeAcknowledgements(count));
    }

    private void writeAcknowledgements(int count) {
        if (isSynchronised && isReady()) {
            for (int left = count; left > 0; left--) {
                write(ACKNOWLEDGEMENT);
            }
        } else {
            backlog().acknowledgements += count;
        }
    }

    /**
     * Adds something to the backlog, and sends that if the connection is ready.
     *
     * @param isUrgent whether to send although the connection is not ready
     */
    void sendWithBacklog(boolean isUrgent, Consumer<Backlog> addition) {
        execute(() -> {
            addition.accept(backlog());
            catchUp(isUrgent);
        });
    }

    /**
     * Answers a state vector when the document is loaded, and admits the browser. One with a copy of a deleted document is closed then.
     *
     * @param asks whether to ask for the edits of the browser too
     * @param isUrgent whether to send although the connection is not ready
     */
    void answer(byte[] stateVector, boolean asks, boolean isUrgent) {
        sendWithBacklog(isUrgent, missing -> {
            isAdmitted = true;
            missing.request = stateVector;
            missing.asks |= asks;
        });
    }

    /** Asks the browser for the edits that the server lacks. */
    void askForEdits() {
        execute(this::ask);
    }

    private void ask() {
        if (isAdmitted) {
            backlog().asks = true;
            catchUp(false);
        }
    }

    /** Notes that the document had no room for an update. The browser is asked for it again after a change, but not before a time. */
    void documentIsFull(long earliestRetry) {
        execute(() -> {
            isFull = true;
            mayHaveRoom = false;
            retryAt = earliestRetry;
        });
    }

    /** Notes that the browser has edited a full document, and may have made room. */
    void documentMayHaveRoom() {
        execute(() -> mayHaveRoom = true);
    }

    void documentHasRoom() {
        execute(() -> isFull = false);
    }

    /** Sends what the browser lacks, if the connection is ready. */
    void resume() {
        execute(() -> catchUp(false));
    }

    /** Sends what has become due. */
    void tick(long now) {
        execute(() -> {
            if (isFull && mayHaveRoom && now - retryAt >= 0) {
                mayHaveRoom = false;
                retryAt = now + RETRY_NANOS;
                ask();
            }
            catchUp(false);
            keepAlive(now);
        });
    }

    /* A browser that is alone and has no awareness would otherwise hear nothing. */
    private void keepAlive(long now) {
        if (now - quietAt >= 0) {
            boolean isQuiet = !hasSent;
            hasSent = false;
            quietAt = now + QUIET_NANOS;
            if (isQuiet && isReady()) {
                write(KEEP_ALIVE);
            }
        }
    }

    private Backlog backlog() {
        if (backlog == null) {
            backlog = new Backlog();
        }
        return backlog;
    }

    private void catchUp(boolean isUrgent) {
        Backlog missing = backlog;
        if (missing == null || isCatchingUp || !room.backend.isLoaded() || !(isUrgent || isReady())) {
            return;
        }
        byte[] request = missing.request;
        if (request != null && room.oldCopies().recognisesStateVector(request)) {
            closeOldCopy();
            return;
        }
        backlog = null;
        isCatchingUp = true;
        if (request != null && !hasReadAnswer) { // before the answer, so that the answer has all of it
            firstAnswer = room.document.read(YDocument::stateVector);
            hasReadAnswer = true;
        }
        Map<Long, Integer> clocks = missing.clocks;
        byte[] answer = request == null ? null : room.document.read(document -> document.updateSince(request));
        byte[] update = clocks == null
                ? null
                : room.document.read(document -> document.updateSince(Messages.lower(document.stateVector(), clocks)));
        byte[] question = missing.asks ? room.document.read(YDocument::stateVector) : null;
        if (missing.refusal != null) {
            write(missing.refusal);
        }
        if (!missing.presence.isEmpty()) {
            write(Messages.presence(missing.presence));
        }
        room.afterStoring(
                0,
                () -> execute(() -> {
                    // A provider is "synced" with the answer, and may disconnect then. So it has to be asked first.
                    writeSync(Messages.STATE_VECTOR, question);
                    writeSync(Messages.ANSWER, answer);
                    writeSync(Messages.UPDATE, update);
                    isCatchingUp = false;
                    isSynchronised |= answer != null;
                    if (missing.acknowledgements > 0) {
                        writeAcknowledgements(missing.acknowledgements);
                    }
                }));
    }

    private void writeSync(int step, byte @Nullable [] content) {
        if (content != null) {
            write(Messages.sync(step, content));
        }
    }

    private void write(byte[] message) {
        hasSent = true;
        try {
            if (!isClosed()) {
                connection.send(message);
            }
        } catch (RuntimeException failure) {
            broken(failure);
        }
    }

    private boolean isReady() {
        try {
            return !isClosed() && connection.isReady();
        } catch (RuntimeException failure) {
            broken(failure);
            return false;
        }
    }

    /* A socket that is closing may throw an exception. That must not keep a change from the other browsers. */
    private void broken(RuntimeException failure) {
        close(YSession.FAILED, "sending failed");
        YSession.LOGGER.log(Level.DEBUG, "sending to a browser failed", failure);
    }

    boolean isClosed() {
        return isClosed.get();
    }

    /** Stops sending, because the socket has closed. */
    void close() {
        close(0, null);
    }

    /** Stops sending, and closes the connection. Whatever fails for lack of heap is made up for later. */
    void close(int code, @Nullable String reason) {
        if (!isClosed.getAndSet(true)) {
            closeReason = reason;
            closeCode = code;
            closing.run();
        }
    }

    /** Closes the connection, because an error may have lost a message in either direction. The browser then synchronises afresh. */
    void closeAfter(Error error) {
        close(YSession.FAILED, null);
        room.rooms.closedAfter(error);
    }

    /** Closes the connection because the room has ended. A browser that has not seen the deleted document may try the next one. */
    void closeWithRoom(int code) {
        close(code == YSession.DELETED ? YSession.DELETED : YSession.RECONNECT, null);
    }

    /** Closes the connection of a browser that has edits of a deleted document. */
    void closeOldCopy() {
        room.rooms.logOldCopy(room.name);
        close(YSession.DELETED, "the document was deleted");
    }

    private void finishClosing() {
        queue.execute(this::tellOrTryAgain);
        closed.run();
    }

    /* The queue may run this on the thread of another task, which would not repeat it. */
    private void tellOrTryAgain() {
        try {
            tellTheBrowser();
        } catch (OutOfMemoryError noHeap) {
            closing.later();
        }
    }

    private void tellTheBrowser() {
        backlog = null;
        int code = closeCode;
        String reason = closeReason;
        if (code == 0) {
            return;
        } else if (reason != null) {
            closeConnection(code, reason);
        } else if (code == YSession.FAILED) {
            closeConnection(code, "the server failed");
        } else if (code == YSession.DELETED && isSynchronised) {
            closeConnection(code, "the document was deleted");
        } else {
            closeConnection(YSession.RECONNECT, "the document is loaded again");
        }
        closeCode = 0;
    }

    private void closeConnection(int code, String reason) {
        try {
            connection.close(code, reason.length() > LONGEST_REASON ? reason.substring(0, LONGEST_REASON) : reason);
        } catch (RuntimeException failure) {
            YSession.LOGGER.log(Level.DEBUG, "closing the connection of a browser failed", failure);
        }
    }
}
