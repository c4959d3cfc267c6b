// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.link.QueuedSession;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Retry;
import org.crdt4j.yjs.wire.ByteInput;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket of a browser. Its first request tells the protocol: y-websocket asks with a sync message, which begins with the byte 0, and
 * Hocuspocus with the name of a document. What a page sends before that waits.
 *
 * <p>The web server calls it from one thread at a time. That thread only finds the document of a message. Each document has a queue of its own,
 * so one that waits for the application delays no other.
 */
final class EditorSocket implements QueuedSession {

    /* Above this, a browser counts as slow. */
    private static final int READY_BYTES = 256 << 10;

    /* what surrounds a state vector in its message */
    private static final int ENVELOPE_BYTES = 8 << 10;

    private static final int EARLY_BYTES = 256 << 10;
    private static final int BYTES_OF_AN_EARLY_MESSAGE = 200;

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final YEditors editors;
    private final SocketLogin login;
    private final SocketConnection connection;

    /* Runs the documents one at a time, while none is granted and the threads for such sockets are used up. */
    private final SerialQueue firstRequests;

    /* The messages before the first request. A page may send its awareness or a message of its own as soon as it is connected. */
    private final List<byte[]> early = new ArrayList<>(0);
    private long earlyBytes;

    private final Cleanup failing = new Cleanup(this::closeAsFailed);
    private final Cleanup leaving = new Cleanup(this::leaveDocuments);

    /* the time at which the next message began, if it arrives in parts */
    private @Nullable Long arrivingSince;

    /* at most one is set */
    private @Nullable Single single;
    private @Nullable HocuspocusSocket shared;

    EditorSocket(YEditors editors, Handshake handshake, SocketConnection connection) {
        this.editors = editors;
        this.connection = connection;
        this.login = SocketLogin.of(handshake, editors.rooms.nanoTime.getAsLong());
        this.firstRequests = SerialQueue.on(editors.workers);
    }

    static boolean isReady(SocketConnection connection) {
        return connection.queuedBytes() < READY_BYTES;
    }

    /* A reader's limit is that of a writer: it may have edits from before, and sends them each time it connects. */
    @Override
    public int maxMessageBytes() {
        YLimits limits = editors.rooms.limits;
        return isStranger()
                ? Math.min(limits.messageBytes(), limits.metadataBytes() + ENVELOPE_BYTES)
                : limits.messageBytes();
    }

    @Override
    public boolean mayWrite() {
        return shared != null ? shared.mayWrite() : single != null && single.document.mayWrite();
    }

    /* Pages send a text or an empty message to keep a proxy from closing the socket. */
    @Override
    public boolean ignoresText() {
        return true;
    }

    @Override
    public boolean isSlow(byte[] message) {
        return shared != null ? shared.callsTheApplication(message) : single == null || isCustom(message);
    }

    /* The first byte tells, because a kind that needs more bytes is above those of the protocol. */
    private static boolean isCustom(byte[] message) {
        return message.length > 0 && Hooks.isCustom(Protocol.Y_WEBSOCKET, message[0] & 0xFF);
    }

    @Override
    public void messageBegins() {
        long now = editors.rooms.nanoTime.getAsLong();
        arrivingSince = now;
        login.uploads().add(now);
    }

    @Override
    public void receive(byte[] message) {
        try {
            Task task = route(message);
            if (task != null) {
                task.queue().runAndWait(() -> run(task));
            }
        } catch (Error error) {
            closeAfter(error);
        }
    }

    @Override
    public CompletableFuture<Void> enqueue(byte[] message, boolean mayRunHere) {
        try {
            Task task = route(message);
            return task == null ? DONE : task.queue().submit(() -> run(task), mayRunHere && !task.isSlow());
        } catch (Error error) {
            closeAfter(error);
            return DONE;
        }
    }

    /* A provider never repeats a message on the same socket. All its later edits would wait for the lost one, while it shows "synced". */
    private void closeAfter(Error error) {
        failing.run();
        editors.rooms.closedAfter(error);
    }

    private void closeAsFailed() {
        connection.close(YSession.FAILED, "the server failed");
    }

    private @Nullable Task route(byte[] message) {
        Long beganAt = arrivingSince;
        if (beganAt == null) {
            return route(message, editors.rooms.nanoTime.getAsLong());
        }
        arrivingSince = null;
        Task task = route(message, beganAt);
        if (task == null) {
            login.uploads().finish(beganAt);
            return null;
        }
        return new Task(task.queue(), task.isSlow(), () -> {
            task.action().run(); // a failure closes the socket
            login.uploads().finish(beganAt);
        });
    }

    private @Nullable Task route(byte[] message, long beganAt) {
        if (!isReady(connection) && isStranger()) { // it could fill the heap with refusals
            connection.close(YSession.RECONNECT, "the refusals are not read");
            return null;
        } else if (message.length == 0) {
            return null;
        }
        try {
            if (single != null) {
                return new Task(single.queue, isCustom(message), single.receiving(message, beganAt));
            }
            return shared != null ? shared.route(message, beganAt) : begin(message, beganAt);
        } catch (CorruptDataException invalid) {
            refuse(invalid);
            return null;
        }
    }

    private @Nullable Task begin(byte[] message, long beganAt) {
        if (new ByteInput(message).octet() == Messages.SYNC) {
            single = new Single();
            return single.opening(message, takeEarly(), beganAt);
        } else if (login.handshake().path().isEmpty() || HocuspocusSocket.asksForADocument(message)) {
            shared = new HocuspocusSocket(editors, login, connection, this::execute, this::admit);
            for (byte[] before : takeEarly()) {
                Task _ = shared.route(before, beganAt); // there is none, since no document is open
            }
            return shared.route(message, beganAt);
        } else if (earlyBytes + message.length <= EARLY_BYTES) {
            earlyBytes += message.length + BYTES_OF_AN_EARLY_MESSAGE;
            early.add(message);
        }
        return null;
    }

    private List<byte[]> takeEarly() {
        List<byte[]> taken = List.copyOf(early);
        early.clear();
        return taken;
    }

    private void run(Task task) {
        try {
            runOrRefuse(task);
        } catch (Error error) {
            closeAfter(error);
        }
    }

    private void runOrRefuse(Task task) {
        try {
            task.action().run();
        } catch (CorruptDataException invalid) {
            refuse(invalid);
        }
    }

    private void refuse(CorruptDataException invalid) {
        connection.close(YSession.INVALID, String.valueOf(invalid.getMessage()));
    }

    private boolean isStranger() {
        return editors.strangers.contains(this);
    }

    private void admit() {
        editors.strangers.remove(this);
    }

    /*
     * Runs the queue of a document. A slow access function keeps a thread for each document that it is asked about. So sockets without a grant
     * share a budget of threads, and beyond it each of them has only one.
     */
    private void execute(Runnable turn) {
        if (!isStranger()) {
            editors.workers.execute(turn);
        } else if (editors.threadsOfStrangers.tryAcquire()) {
            executeAsStranger(turn);
        } else {
            Retry onWorkers = new Retry(() -> editors.workers.execute(turn));
            firstRequests.execute(() -> (isStranger() ? turn : onWorkers).run());
        }
    }

    private void executeAsStranger(Runnable turn) {
        try {
            editors.workers.execute(() -> {
                try {
                    turn.run();
                } finally {
                    editors.threadsOfStrangers.release();
                }
            });
        } catch (OutOfMemoryError notTaken) {
            editors.threadsOfStrangers.release();
            throw notTaken;
        }
    }

    /** Closes the socket if it has not been granted any document in time. */
    void tick(long now) {
        if (now - login.openedAt() >= PATIENCE_NANOS) {
            connection.close(YSession.RECONNECT, "no document was opened");
            editors.strangers.remove(this);
        }
    }

    @Override
    public void closed() {
        try {
            closingTasks().forEach(task -> task.queue().runAndWait(task.action()));
        } catch (OutOfMemoryError noHeap) {
            leaving.later();
        }
    }

    @Override
    public CompletableFuture<Void> enqueueClose() {
        try {
            return submitClosingTasks();
        } catch (OutOfMemoryError noHeap) {
            leaving.later();
            return DONE;
        }
    }

    private void leaveDocuments() {
        closingTasks().forEach(task -> task.queue().execute(task.action()));
    }

    private CompletableFuture<Void> submitClosingTasks() {
        return CompletableFuture.allOf(closingTasks().stream()
                .map(task -> task.queue().submit(task.action(), true))
                .toArray(CompletableFuture<?>[]::new));
    }

    private List<Task> closingTasks() {
        editors.strangers.remove(this);
        if (single != null) {
            return List.of(new Task(single.queue, false, single.document::close));
        }
        return shared == null ? List.of() : shared.closingTasks();
    }

    /** The socket of y-websocket, which carries one document. */
    private final class Single implements DocumentConnection.Channel {

        final SerialQueue queue = SerialQueue.on(editors.workers);
        final DocumentConnection document =
                new DocumentConnection(editors, login.handshake().path(), login, Protocol.Y_WEBSOCKET, this, queue);

        Task opening(byte[] request, List<byte[]> before, long beganAt) {
            return new Task(queue, true, () -> {
                document.authenticate(login.handshake().parameter("token").orElse(""));
                receiving(request, beganAt).run();
                before.forEach(message -> receiving(message, beganAt).run());
            });
        }

        Runnable receiving(byte[] message, long beganAt) {
            return () -> {
                ByteInput in = new ByteInput(message);
                document.receive(in.number(), in, beganAt);
            };
        }

        @Override
        public void granted(YAccess access) {
            admit();
        }

        @Override
        public void send(byte[] message) {
            connection.send(message);
        }

        @Override
        public void sendTogether(Runnable sending) {
            connection.sendTogether(sending);
        }

        @Override
        public boolean isReady() {
            return EditorSocket.isReady(connection);
        }

        @Override
        public void close(int code, String reason) {
            connection.close(code, reason);
        }
    }
}
