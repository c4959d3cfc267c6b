// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.threads.SerialQueue;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket between its web server and its session. It writes one message at a time, passes what arrives to its {@link Receiver}, and
 * drops a peer that has gone silent or reads nothing. Thread-safe; its queue owns the sending side, and no task there blocks.
 */
public final class Link implements SocketConnection {

    static final int GOING_AWAY = 1001;
    static final int TRY_LATER = 1013;
    static final int PING_SECONDS = 20;
    static final int SILENT_SECONDS = 60;
    static final int FLUSH_SECONDS = 5;
    static final long MAX_QUEUED_BYTES = 64 << 20;

    static final int FAILED = 1011;

    private static final int NOT_BINARY = 1003;
    private static final int MAX_REASON_BYTES = 120;
    private static final int SLOWEST_BYTES_A_SECOND = 8 << 10;

    private record CloseReason(int code, String text) {}

    private final Links links;
    private final SocketEndpoint endpoint;
    private final Wire wire;
    private final Receiver receiver;

    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicReference<@Nullable CloseReason> closeReason = new AtomicReference<>();
    private volatile boolean hasHeard;

    /* whether a message may have been lost in either direction, so that no later one may pass */
    private volatile boolean isBroken;

    private final Runnable afterWrite = this::afterWrite;
    private final Runnable afterLoss = this::afterLoss;
    private final SerialQueue queue = SerialQueue.direct(this::failed);
    private final Queue<byte[]> unwritten = new ArrayDeque<>(2);
    private long unwrittenBytes;

    /* the size of the message that the wire is writing; -1 if there is none */
    private int inFlight = -1;

    /* whether a thread is within sendTogether, so that writing waits for its last message */
    private boolean isCollecting;

    private boolean endsWhenWritten;
    private boolean isEnded;
    private boolean isReceiverEnded;
    private int secondsWriting;
    private int secondsSilent;
    private int secondsClosing;

    Link(Links links, SocketEndpoint endpoint, Wire wire) {
        this.links = links;
        this.endpoint = endpoint;
        this.wire = wire;
        this.receiver = new Receiver(links, this);
    }

    /** Starts the session. */
    public void open(Handshake handshake) {
        try {
            receiver.open(endpoint, handshake);
        } catch (Error failure) {
            failed(failure);
        }
    }

    /** Takes a part of a binary message, and returns when the web server may read the next one. */
    public void receive(ByteBuffer part, boolean last) {
        try {
            CompletableFuture<Void> taken = new CompletableFuture<>();
            receiver.receive(new Receiver.Part(part, last, true, () -> taken.complete(null)));
            taken.join();
        } catch (Error failure) {
            failed(failure);
        }
    }

    /**
     * Takes a part of a binary message, and leaves a slow message to another thread.
     *
     * @param next asks the wire for the next part; the buffer is in use until then
     */
    public void receive(ByteBuffer part, boolean last, Runnable next) {
        try {
            receiver.receive(new Receiver.Part(part, last, false, next));
        } catch (Error failure) {
            failed(failure);
        }
    }

    /**
     * Notes that a message may have been lost. No further one is read or written, and the socket is closed within a second, so that the peer
     * synchronises afresh. This needs no heap.
     */
    public void failed() {
        isBroken = true;
    }

    /** Like {@link #failed()}, and logs or reports the cause. */
    public void failed(Throwable failure) {
        failed();
        links.survived(failure);
    }

    /** Takes a part of a text message. */
    public void receiveText() {
        if (receiver.ignoresText()) {
            pong();
        } else {
            close(NOT_BINARY, "binary messages only");
        }
    }

    /** Notes a sign of life. */
    public void pong() {
        hasHeard = true;
    }

    /** Returns whether the socket is closed, or is about to be. */
    public boolean isClosing() {
        return isBroken || closeReason.get() != null;
    }

    @Override
    public void send(byte[] message) {
        if (!isClosing()) {
            try {
                queuedBytes.addAndGet(message.length);
                queue.execute(() -> add(message));
            } catch (Error failure) {
                failed(failure);
            }
        }
    }

    /* Some steps are fields, since a lambda would need heap before this handler. */
    private void execute(Runnable step) {
        try {
            queue.execute(step);
        } catch (Error failure) {
            failed(failure);
        }
    }

    /* If calls overlap, the first one that ends lets writing go on. */
    @Override
    public void sendTogether(Runnable sending) {
        Runnable last = () -> {
            isCollecting = false;
            writeNext();
        };
        execute(() -> isCollecting = true);
        try {
            sending.run();
        } finally {
            execute(last);
        }
    }

    private void add(byte[] message) {
        if (unwrittenBytes > MAX_QUEUED_BYTES) {
            end(TRY_LATER, "the client reads too slowly");
        }
        if (isEnded) {
            queuedBytes.addAndGet(-message.length);
        } else {
            unwritten.add(message);
            unwrittenBytes += message.length;
            writeNext();
        }
    }

    @Override
    public long queuedBytes() {
        return queuedBytes.get();
    }

    /** Notes that the wire has taken the last message. */
    public void written() {
        execute(afterWrite);
    }

    private void afterWrite() {
        queuedBytes.addAndGet(-Math.max(0, inFlight));
        inFlight = -1;
        secondsWriting = 0;
        writeNext();
    }

    private void writeNext() {
        if (inFlight >= 0 || isCollecting || isBroken) {
            return;
        }
        byte[] next = unwritten.poll();
        if (next != null) {
            inFlight = next.length;
            unwrittenBytes -= next.length;
            try {
                if (unwritten.isEmpty()) {
                    wire.write(next);
                } else {
                    wire.writeWithNext(next);
                }
            } catch (RuntimeException closedMeanwhile) {
                Links.LOG.log(Level.DEBUG, "a socket is closed because it cannot be written", closedMeanwhile);
                lost();
            }
        } else if (endsWhenWritten) {
            end();
        }
    }

    @Override
    public void close(int code, String reason) {
        try {
            closeWhenWritten(code, reason);
        } catch (Error failure) {
            failed(failure);
        }
    }

    private void closeWhenWritten(int code, String reason) {
        ByteBuffer cut = ByteBuffer.allocate(MAX_REASON_BYTES);
        StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(reason), cut, true);
        closeReason.compareAndSet(
                null, new CloseReason(code, new String(cut.array(), 0, cut.position(), StandardCharsets.UTF_8)));
        queue.execute(() -> {
            endsWhenWritten = true;
            writeNext();
        });
    }

    /** Closes the socket with a code after which clients reconnect. */
    void serverStops() {
        close(GOING_AWAY, "the server stops");
        receiver.serverStops();
    }

    /** Notes that the socket has closed or failed. */
    public void lost() {
        execute(afterLoss);
    }

    private void afterLoss() {
        end(GOING_AWAY, "the connection is lost");
    }

    void secondPassed() {
        queue.execute(this::checkLiveness);
    }

    /* While a message is written, a ping cannot pass it. While the receiver is busy, no answer is read. */
    private void checkLiveness() {
        secondsSilent = hasHeard || receiver.isBusy() ? 0 : secondsSilent + 1;
        secondsWriting = inFlight < 0 ? 0 : secondsWriting + 1;
        secondsClosing = endsWhenWritten ? secondsClosing + 1 : 0;
        hasHeard = false;
        if (secondsWriting > 1) {
            secondsSilent = 0;
        }
        if (isBroken) {
            end(FAILED, "the server failed");
        } else if (secondsSilent >= SILENT_SECONDS
                || secondsWriting > SILENT_SECONDS + inFlight / SLOWEST_BYTES_A_SECOND
                || secondsClosing > FLUSH_SECONDS) {
            end(GOING_AWAY, "the client does not answer");
        } else if (secondsSilent > 0 && secondsSilent % PING_SECONDS == 0) {
            links.executor.execute(this::ping);
        }
    }

    private void ping() {
        try {
            wire.ping();
        } catch (IOException | RuntimeException broken) {
            lost();
        } catch (Error failure) {
            failed(failure);
        }
    }

    private void end(int code, String reason) {
        closeReason.compareAndSet(null, new CloseReason(code, reason));
        end();
    }

    private void end() {
        if (!isEnded) {
            isEnded = true;
            queuedBytes.addAndGet(-unwrittenBytes);
            unwrittenBytes = 0;
            unwritten.clear();
        }
        if (!isReceiverEnded) {
            receiver.end(this::closeWire);
            isReceiverEnded = true;
        }
    }

    private void closeWire() {
        CloseReason reason = Objects.requireNonNull(closeReason.get());
        try {
            wire.close(reason.code(), reason.text());
        } catch (IOException | RuntimeException closedAlready) {
            Links.LOG.log(Level.DEBUG, "a socket could not be closed", closedAlready);
        }
    }
}
