// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket between its web server and its session. It writes one message at a time, assembles those that arrive, and drops a peer
 * that has gone silent or reads nothing. Thread-safe.
 *
 * <p>The session is called under {@code incoming}. The link's own monitor guards the sending side; nothing is called under it.
 */
public final class Link implements SocketConnection {

    static final int GOING_AWAY = 1001;
    static final int PING_SECONDS = 20;
    static final int SILENT_SECONDS = 60;
    static final int FLUSH_SECONDS = 5;
    static final long MAX_QUEUED_BYTES = 64 << 20;

    private static final int NOT_BINARY = 1003;
    private static final int TOO_LARGE = 1009;
    private static final int FAILED = 1011;
    private static final int TRY_LATER = 1013;
    private static final int MAX_REASON_BYTES = 120;
    private static final int SLOWEST_BYTES_A_SECOND = 8 << 10;

    private record Farewell(int code, String reason) {}

    private final Links links;
    private final SocketEndpoint endpoint;
    private final Wire wire;
    private final Executor executor;

    private final Assembly incoming;
    private @Nullable SocketSession session;
    private volatile boolean inSession;
    private volatile boolean inSlowCall;
    private volatile boolean heard;

    private final Queue<byte[]> queue = new ArrayDeque<>(2);
    private volatile long queuedBytes;
    private volatile @Nullable Farewell farewell;
    private int inFlight = -1;
    private boolean pumping;
    private boolean ended;
    private int secondsWriting;
    private int secondsSilent;
    private int secondsClosing;

    Link(Links links, SocketEndpoint endpoint, Wire wire, Executor executor) {
        this.links = links;
        this.endpoint = endpoint;
        this.wire = wire;
        this.executor = executor;
        this.incoming = new Assembly(links);
    }

    /** Starts the session. */
    public void open(Handshake handshake) {
        callSession(() -> session = endpoint.open(handshake, this));
    }

    /** Takes a part of a binary message. It blocks while the session handles the last one. */
    public void receive(ByteBuffer part, boolean last) {
        if (take(part, last)) {
            callSession(this::deliver);
        }
    }

    /**
     * Takes a part of a binary message, and leaves a slow message to another thread. The peer counts as silent while that waits, so it waits
     * for a minute at most.
     *
     * @param next asks the wire for the next part
     */
    public void receive(ByteBuffer part, boolean last, Runnable next) {
        if (!take(part, last)) {
            next.run();
            return;
        }
        links.slow.execute(() -> {
            inSlowCall = true;
            try {
                callSession(this::deliver);
                inSlowCall = false;
                next.run();
            } catch (RuntimeException closedMeanwhile) {
                lost();
            } catch (Error failure) {
                close(FAILED, "the server failed");
                throw failure;
            }
        });
    }

    /* Returns whether the part completes a slow message, which is still to be delivered. */
    private boolean take(ByteBuffer part, boolean last) {
        boolean[] isSlow = {false};
        callSession(() -> {
            SocketSession receiver = session;
            if (receiver == null) {
                return;
            }
            int limit = receiver.maxMessageBytes();
            if ((long) incoming.size() + part.remaining() > limit) {
                close(TOO_LARGE, "a message may have " + limit + " bytes");
            } else if (!incoming.add(part, limit, receiver)) {
                close(TRY_LATER, "too many large messages at once");
            } else if (last && receiver.isSlow(incoming.message())) {
                isSlow[0] = true;
            } else if (last) {
                deliver();
            }
        });
        return isSlow[0];
    }

    private void deliver() {
        Objects.requireNonNull(session).receive(incoming.message());
        incoming.clear();
    }

    /** Takes a part of a text message. */
    public void receiveText() {
        close(NOT_BINARY, "binary messages only");
    }

    /** Notes a sign of life. */
    public void pong() {
        heard = true;
    }

    private void callSession(Runnable call) {
        synchronized (incoming) {
            if (farewell != null) {
                return;
            }
            inSession = true;
            try {
                call.run();
            } catch (RuntimeException failure) {
                Links.LOG.log(Level.WARNING, "a session failed; its socket is closed", failure);
                close(FAILED, "the server failed");
            } finally {
                heard = true;
                inSession = false;
            }
        }
    }

    @Override
    public void send(byte[] message) {
        boolean overflows;
        synchronized (this) {
            if (farewell != null) {
                return;
            }
            overflows = queuedBytes - Math.max(0, inFlight) > MAX_QUEUED_BYTES;
            queue.add(message);
            queuedBytes += message.length;
        }
        if (overflows) {
            end(new Farewell(TRY_LATER, "the client reads too slowly"));
        } else {
            pump();
        }
    }

    @Override
    public long queuedBytes() {
        return queuedBytes;
    }

    /** Notes that the wire has taken the last message. */
    public void written() {
        synchronized (this) {
            queuedBytes -= Math.max(0, inFlight);
            inFlight = -1;
            secondsWriting = 0;
        }
        pump();
    }

    /** Writes while the wire takes messages at once. It loops, since {@link #written} may come from within the write. */
    private void pump() {
        synchronized (this) {
            if (pumping) {
                return;
            }
            pumping = true;
        }
        for (byte[] next = next(); next != null; next = next()) {
            try {
                wire.write(next);
            } catch (RuntimeException closedMeanwhile) {
                lost();
            }
        }
        Farewell last = farewell;
        if (last != null && queuedBytes == 0) {
            end(last);
        }
    }

    private synchronized byte @Nullable [] next() {
        byte[] next = inFlight < 0 ? queue.poll() : null;
        if (next == null) {
            pumping = false;
        } else {
            inFlight = next.length;
        }
        return next;
    }

    @Override
    public void close(int code, String reason) {
        ByteBuffer cut = ByteBuffer.allocate(MAX_REASON_BYTES);
        StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(reason), cut, true);
        synchronized (this) {
            if (farewell == null) {
                farewell = new Farewell(code, new String(cut.array(), 0, cut.position(), StandardCharsets.UTF_8));
            }
        }
        pump();
    }

    /** Notes that the socket has closed or failed. */
    public void lost() {
        end(new Farewell(GOING_AWAY, "the connection is lost"));
    }

    void secondPassed() {
        boolean dead;
        boolean ping;
        synchronized (this) {
            // While a message is written, a ping cannot pass it; while the session works, nothing is read.
            secondsSilent = heard || inSession ? 0 : secondsSilent + 1;
            secondsWriting = inFlight < 0 ? 0 : secondsWriting + 1;
            secondsClosing = farewell == null ? 0 : secondsClosing + 1;
            heard = false;
            ping = secondsWriting <= 1 && secondsSilent > 0 && secondsSilent % PING_SECONDS == 0;
            if (secondsWriting > 1) {
                secondsSilent = 0;
            }
            dead = secondsSilent >= SILENT_SECONDS
                    || secondsWriting > SILENT_SECONDS + inFlight / SLOWEST_BYTES_A_SECOND
                    || secondsClosing > FLUSH_SECONDS;
        }
        if (dead) {
            end(new Farewell(GOING_AWAY, "the client does not answer"));
        } else if (ping) {
            executor.execute(this::ping);
        }
    }

    private void ping() {
        try {
            wire.ping();
        } catch (IOException | RuntimeException broken) {
            lost();
        }
    }

    /** Closes the wire and ends the session, on another thread: the caller may be the session, with its locks. */
    private void end(Farewell otherwise) {
        Farewell last;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            last = farewell == null ? otherwise : farewell;
            farewell = last;
            queue.clear();
            queuedBytes = Math.max(0, inFlight);
        }
        Executor ending = inSlowCall ? links.slow : executor; // it has to wait for that call
        ending.execute(() -> {
            try {
                endSession();
            } finally {
                closeWire(last);
                links.ended(this);
            }
        });
    }

    private void endSession() {
        synchronized (incoming) {
            incoming.clear();
            SocketSession ending = session;
            session = null;
            if (ending != null) {
                ending.closed();
            }
        }
    }

    private void closeWire(Farewell last) {
        try {
            wire.close(last.code(), last.reason());
        } catch (IOException | RuntimeException closedAlready) {
            Links.LOG.log(Level.DEBUG, "a socket could not be closed", closedAlready);
        }
    }
}
