// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.yjs.YDocument;
import org.jspecify.annotations.Nullable;

/** The sending side of a session. A browser that does not read fills no queue: what it lacks is noted, and sent later in one. Thread-safe. */
final class Outlet {

    /* Both providers reconnect after 30 seconds without a message. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final byte[] NOBODY = Messages.presence(Map.of());
    private static final byte[] RECEIPT = Messages.status(true);

    private final Room room;
    private final YConnection connection;
    private final Runnable broken;

    /* Written under this. The backlog is null if the browser is up to date. */
    private volatile @Nullable Backlog backlog;
    private volatile boolean isClosed;
    private volatile boolean isSynchronised;

    /* guarded by this */
    private boolean isCatchingUp;
    private boolean hasSent = true;
    private long quietAt;

    /** @param broken called without a lock if the connection throws */
    Outlet(Room room, YConnection connection, Runnable broken) {
        this.room = room;
        this.connection = connection;
        this.broken = broken;
        this.quietAt = room.rooms.nanoTime.getAsLong();
    }

    /** Sends a message even if the browser is slow. */
    void send(byte[] message) {
        deliver(() -> write(message));
    }

    /** Sends a message that a slow browser can do without. */
    void sendIfReady(byte[] message) {
        deliver(() -> {
            if (connection.isReady()) {
                write(message);
            }
        });
    }

    private void write(byte[] message) {
        hasSent = true;
        connection.send(message);
    }

    /* A socket that is closing may throw an exception. That must not keep a change from the other browsers. */
    private void deliver(Runnable sending) {
        try {
            synchronized (this) {
                if (!isClosed) {
                    sending.run();
                }
            }
        } catch (RuntimeException failure) {
            YSession.LOGGER.log(Level.DEBUG, "sending to a browser failed", failure);
            broken.run();
        }
    }

    /** Sends an update that begins at these clocks, or records that the browser lacks it. */
    void sendUpdate(byte[] message, Map<Long, Integer> clocks) {
        sendOrDefer(message, deferred -> deferred.addChange(clocks));
    }

    /** Sends the message with these awareness states, or records that the browser lacks them. */
    void sendPresence(byte[] message, Map<Long, ClientState> states) {
        sendOrDefer(message, deferred -> deferred.addPresence(states));
    }

    private void sendOrDefer(byte[] message, Consumer<Backlog> defer) {
        deliver(() -> {
            if (backlog == null && connection.isReady()) {
                write(message);
            } else {
                defer.accept(backlog());
            }
        });
    }

    /** Acknowledges stored updates. A provider takes that for being synchronised, so it waits for the answer to its request. */
    void sendReceipts(int count) {
        deliver(() -> {
            if (isSynchronised && connection.isReady()) {
                for (int left = count; left > 0; left--) {
                    write(RECEIPT);
                }
            } else {
                backlog().receipts += count;
            }
        });
    }

    /** Notes something for the next {@link #resume}. */
    synchronized void defer(Consumer<Backlog> note) {
        if (!isClosed) {
            note.accept(backlog());
        }
    }

    private Backlog backlog() {
        Backlog present = backlog;
        if (present == null) {
            present = new Backlog();
            backlog = present;
        }
        return present;
    }

    /**
     * Sends what the browser lacks, if the document is loaded.
     *
     * @param isUrgent whether to send although the connection is not ready
     */
    void resume(boolean isUrgent) {
        Backlog missing = backlog == null || !room.place.isLoaded() ? null : takeBacklog(isUrgent);
        if (missing == null) {
            return;
        }
        byte[] request = missing.request;
        Map<Long, Integer> clocks = missing.clocks;
        byte[] answer = request == null ? null : room.document.read(document -> document.updateSince(request));
        byte[] update = clocks == null
                ? null
                : room.document.read(document -> document.updateSince(Messages.lower(document.stateVector(), clocks)));
        byte[] question = missing.asks ? room.document.read(YDocument::stateVector) : null;
        if (!missing.presence.isEmpty()) {
            send(Messages.presence(missing.presence));
        }
        room.afterStoring(0, () -> {
            sendSync(Messages.ANSWER, answer);
            sendSync(Messages.UPDATE, update);
            sendSync(Messages.STATE_VECTOR, question);
            caughtUp(answer != null);
            if (missing.receipts > 0) {
                sendReceipts(missing.receipts);
            }
        });
    }

    /* One answer at a time waits for the store, however often a browser asks. */
    private synchronized @Nullable Backlog takeBacklog(boolean isUrgent) {
        Backlog missing = backlog;
        if (missing == null || isCatchingUp || !(isUrgent || connection.isReady())) {
            return null;
        }
        backlog = null;
        isCatchingUp = true;
        return missing;
    }

    private synchronized void caughtUp(boolean hasAnswered) {
        isCatchingUp = false;
        if (hasAnswered) {
            isSynchronised = true;
        }
    }

    private void sendSync(int step, byte @Nullable [] content) {
        if (content != null) {
            send(Messages.sync(step, content));
        }
    }

    /** Sends an empty message if the browser has heard nothing for long: it may be alone, and have no awareness that is sent back. */
    void keepAlive(long now) {
        boolean isQuiet;
        synchronized (this) {
            if (now - quietAt < 0) {
                return;
            }
            isQuiet = !hasSent;
            hasSent = false;
            quietAt = now + QUIET_NANOS;
        }
        if (isQuiet) {
            sendIfReady(NOBODY);
        }
    }

    /** Returns whether the browser has got the answer to its state vector. */
    boolean isSynchronised() {
        return isSynchronised;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Returns whether it was open. */
    synchronized boolean close() {
        boolean wasOpen = !isClosed;
        isClosed = true;
        backlog = null;
        return wasOpen;
    }
}
