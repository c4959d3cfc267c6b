// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/** The receiving side of a link. It assembles messages, and makes all calls of the session. Thread-safe; its queue owns the state. */
final class Receiver {

    /** While a {@link QueuedSession} has more than this to handle, nothing more is read from its socket. */
    static final int MAX_UNHANDLED_BYTES = 256 << 10;

    private static final int OVERHEAD_OF_A_MESSAGE = 200;
    private static final int TOO_LARGE = 1009;

    /**
     * A part of a message.
     *
     * @param isAwaited whether the thread of the web server waits until the part is taken
     * @param next lets the web server read on, and reuse the buffer
     */
    record Part(ByteBuffer bytes, boolean isLast, boolean isAwaited, Runnable next) {}

    private final Links links;
    private final Link link;
    private final SerialQueue queue;
    private final Assembly assembly;
    private @Nullable SocketSession session;
    private @Nullable QueuedSession unclosed;
    private long unhandledBytes;

    /* null until the link ends */
    private volatile @Nullable Runnable closeWire;

    /* The threads that read text or stop the server read this. It stays set while the session ends. */
    private volatile @Nullable QueuedSession queuedSession;

    /* The part that waits until the session has handled earlier messages. The timer reads this too. */
    private volatile @Nullable Part paused;

    Receiver(Links links, Link link) {
        this.links = links;
        this.link = link;
        queue = SerialQueue.on(links.executor, this::repair);
        assembly = new Assembly(links);
    }

    void open(SocketEndpoint endpoint, Handshake handshake) {
        queue.runAndWait(() -> callSession(() -> {
            session = endpoint.open(handshake, link);
            queuedSession = session instanceof QueuedSession queued ? queued : null;
            unclosed = queuedSession;
        }));
    }

    /** Tells the session that the server stops. The link must be closing, so that a session which is opened later gets no message. */
    void serverStops() {
        QueuedSession queued = queuedSession;
        if (queued != null) {
            queued.serverStops();
        }
    }

    boolean ignoresText() {
        QueuedSession queued = queuedSession;
        return queued != null && queued.ignoresText();
    }

    void receive(Part part) {
        if (part.isAwaited) {
            queue.runAndWait(() -> take(part));
        } else {
            queue.executeHereIfIdle(() -> take(part));
        }
    }

    /** Returns whether nothing is read from the socket at present, so that a sign of life could not arrive. */
    boolean isBusy() {
        return paused != null || !queue.isIdle();
    }

    private void take(Part part) {
        SocketSession receiver = session;
        boolean[] isKept = {false};
        try {
            if (receiver != null) {
                callSession(() -> isKept[0] = !assemble(receiver, part));
            }
        } finally {
            if (!isKept[0]) {
                readOn(part);
            }
        }
    }

    /* Returns false if the web server must not read on yet. An earlier message may raise the limits, so a refusal waits for it. */
    private boolean assemble(SocketSession receiver, Part part) {
        int limit = receiver.maxMessageBytes();
        boolean fits = (long) assembly.size() + part.bytes.remaining() <= limit;
        boolean begins = assembly.size() == 0 && part.bytes.hasRemaining() && !part.isLast;
        if (unhandledBytes <= MAX_UNHANDLED_BYTES && fits && assembly.add(part.bytes, limit, receiver)) {
            if (begins && receiver instanceof QueuedSession queued) {
                queued.messageBegins();
            }
            return !part.isLast || deliver(receiver, part);
        } else if (unhandledBytes > 0) {
            paused = part;
            return false;
        } else if (fits) {
            link.close(Link.TRY_LATER, "too many large messages at once");
        } else {
            links.logTooLarge(limit);
            link.close(TOO_LARGE, "a message may have " + limit + " bytes");
        }
        return true;
    }

    private boolean deliver(SocketSession receiver, Part last) {
        if (receiver instanceof QueuedSession queued) {
            enqueue(queued);
        } else if (!last.isAwaited && receiver.isSlow(assembly.message())) {
            queue.execute(() -> {
                try {
                    callSession(() -> handleHere(receiver));
                } finally {
                    readOn(last);
                }
            });
            return false;
        } else {
            handleHere(receiver);
        }
        return true;
    }

    private void handleHere(SocketSession receiver) {
        receiver.receive(assembly.message());
        assembly.clear();
    }

    private void enqueue(QueuedSession receiver) {
        byte[] message = assembly.message();
        CompletableFuture<Void> handled;
        boolean mayRunHere = links.borrowedThreads.tryAcquire();
        try {
            handled = receiver.enqueue(message, mayRunHere);
        } finally {
            if (mayRunHere) {
                links.borrowedThreads.release();
            }
        }
        if (handled.isDone() && !handled.isCompletedExceptionally()) {
            assembly.clear();
            return;
        }
        long bytes = (long) message.length + OVERHEAD_OF_A_MESSAGE;
        int reserved = assembly.detach();
        unhandledBytes += bytes;
        try {
            Shortage.whenDone(
                    handled,
                    (done, failure) -> {
                        links.release(reserved);
                        if (failure != null) {
                            fail(failure);
                        }
                        queue.executeHereIfIdle(() -> handled(bytes));
                    },
                    link::failed);
        } catch (Error failure) {
            links.release(Shortage.isCauseOf(failure) ? reserved : 0);
            throw failure;
        }
    }

    /* This may run within a queue of the session, so the paused part is left to another thread. */
    private void handled(long bytes) {
        unhandledBytes -= bytes;
        if (paused != null) {
            queue.execute(this::resume);
        }
    }

    private void resume() {
        Part part = paused;
        paused = null;
        if (part != null) {
            take(part);
        }
    }

    private void readOn(Part part) {
        try {
            part.next.run();
        } catch (RuntimeException closedMeanwhile) {
            Links.LOG.log(Level.DEBUG, "a socket is closed because it cannot be read", closedMeanwhile);
            link.lost();
        }
    }

    private void callSession(Runnable call) {
        if (link.isClosing()) {
            return;
        }
        try {
            ApplicationCode.run(call);
        } catch (RuntimeException | Error failure) {
            fail(failure);
        } finally {
            link.pong();
        }
    }

    private void fail(Throwable failure) {
        if (Shortage.isCauseOf(failure)) {
            link.failed(failure);
            return;
        }
        link.close(Link.FAILED, "the server failed");
        Links.LOG.log(Level.WARNING, "a session failed; its socket is closed", failure);
        if (failure instanceof Error) {
            links.survived(failure);
        }
    }

    /** Ends the session and then closes the wire. That happens on another thread, since the caller may be the session. */
    void end(Runnable closing) {
        closeWire = closing;
        queue.execute(this::finish);
    }

    private void repair() {
        link.failed();
        finish();
    }

    /* After a shortage this runs again. A session of the application hears of its end only once. */
    private void finish() {
        Runnable closing = closeWire;
        if (closing == null) {
            return;
        }
        SocketSession ending = session;
        session = null;
        assembly.clear();
        CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);
        try {
            resume();
            if (unclosed != null) {
                ended = unclosed.enqueueClose();
                unclosed = null;
            } else if (ending != null) {
                ApplicationCode.run(ending::closed);
            }
        } finally {
            closing.run();
            var unused = ended.whenComplete((done, failure) -> links.ended(link));
        }
        closeWire = null;
    }
}
