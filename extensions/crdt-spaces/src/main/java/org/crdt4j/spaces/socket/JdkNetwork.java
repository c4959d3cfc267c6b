// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/** Connects by the WebSocket client of the JDK. Thread-safe. */
final class JdkNetwork implements ClientNetwork {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /* The timeout of the JDK does not come if a lack of heap has ended the thread of its client. */
    private static final Duration LAST_TIMEOUT = CONNECT_TIMEOUT.plusSeconds(1);

    /* The first write to a closed socket succeeds, and a proxy may pass one more on before it notices the end itself. */
    private static final int PROBES = 3;
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(2_500);

    private final URI server;
    private final @Nullable HttpClient http;
    private final BiConsumer<Duration, Runnable> timer;

    JdkNetwork(URI server, @Nullable HttpClient http) {
        this(server, http, (delay, task) -> Workers.shared().after("probing a connection", delay, task));
    }

    JdkNetwork(URI server, @Nullable HttpClient http, BiConsumer<Duration, Runnable> timer) {
        boolean isWebSocket = "ws".equalsIgnoreCase(server.getScheme()) || "wss".equalsIgnoreCase(server.getScheme());
        if (!isWebSocket || server.getHost() == null || server.getFragment() != null) {
            throw new IllegalArgumentException("the address of a server looks like wss://example.com/spaces");
        }
        this.server = server;
        this.http = http;
        this.timer = timer;
    }

    @Override
    public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
        WebSocket.Builder builder = (http == null ? SharedHttpClient.get() : http)
                .newWebSocketBuilder()
                .connectTimeout(CONNECT_TIMEOUT);
        if (!token.isEmpty() && token.chars().allMatch(each -> each > ' ' && each <= '~')) {
            builder.header("Authorization", "Bearer " + token);
        }
        Incoming incoming = new Incoming(session, new Probes(timer));
        CompletableFuture<WebSocket> dial = builder.buildAsync(server, incoming);
        CompletableFuture<WebSocket> opened =
                Workers.shared().orTimeout(dial.thenApply(socket -> socket), LAST_TIMEOUT);
        return opened.handle((socket, failure) -> {
            if (failure == null) {
                Outgoing outgoing = new Outgoing(socket, incoming);
                incoming.probes.start(outgoing::probe);
                return outgoing;
            } else if (failure.getCause() instanceof WebSocketHandshakeException refused) {
                throw new CompletionException(
                        new HandshakeRefusedException(refused.getResponse().statusCode(), refused));
            }
            var unused = dial.thenAccept(WebSocket::abort);
            throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
        });
    }

    /**
     * Finds an end of the connection that the JDK does not report. If the stream ends while a listener is being called, the JDK stops reading
     * and calls no listener, but writes still fail. So a few writes follow the last frame of the server. They expect no answer, and so cannot end a
     * connection that is only slow.
     */
    private static final class Probes {

        private final BiConsumer<Duration, Runnable> timer;
        private final CompletableFuture<Runnable> write = new CompletableFuture<>();

        /* The timer has a task while this is above zero. */
        private final AtomicInteger left = new AtomicInteger();

        Probes(BiConsumer<Duration, Runnable> timer) {
            this.timer = timer;
        }

        /* The first frames can arrive before the connection can write. */
        void start(Runnable probe) {
            write.complete(probe);
        }

        void frameArrived() {
            if (left.getAndSet(PROBES) == 0) {
                var unused = write.thenAccept(this::schedule);
            }
        }

        private void schedule(Runnable probe) {
            timer.accept(PROBE_INTERVAL, () -> {
                boolean hasMore = left.decrementAndGet() > 0;
                probe.run();
                if (hasMore) {
                    schedule(probe);
                }
            });
        }
    }

    private static final class Incoming implements WebSocket.Listener {

        final Probes probes;
        private final SocketSession session;

        /* It owns the other fields, and makes all calls of the session. */
        private final SerialQueue queue = SerialQueue.direct(this::failed);
        private ByteArrayOutputStream parts = new ByteArrayOutputStream();
        private boolean isOver;

        private final Retry endSoon =
                new Retry(() -> Workers.shared().after("ending a connection", Duration.ZERO, this::end));
        private volatile @Nullable WebSocket opened;
        private volatile boolean isBroken;

        Incoming(SocketSession session, Probes probes) {
            this.session = session;
            this.probes = probes;
        }

        @Override
        public void onOpen(WebSocket socket) {
            opened = socket;
            socket.request(1);
        }

        /** Ends the connection on another thread, because a message may have been lost. This needs no heap. */
        void failed() {
            isBroken = true;
            endSoon.run();
        }

        private void end() {
            WebSocket socket = opened;
            if (socket != null) {
                end(socket);
            }
        }

        @Override
        public @Nullable CompletionStage<?> onPing(WebSocket socket, ByteBuffer data) {
            probes.frameArrived();
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            try {
                probes.frameArrived();
                byte[] part = new byte[data.remaining()];
                data.get(part);
                queue.execute(() -> take(socket, part, last));
            } catch (Error failure) {
                failed();
                Shortage.rethrowOthers(failure);
            }
            return null;
        }

        private void take(WebSocket socket, byte[] part, boolean last) {
            if (isOver || isBroken || (long) parts.size() + part.length > session.maxMessageBytes()) {
                end(socket);
                return;
            }
            parts.writeBytes(part);
            if (last) {
                session.receive(parts.toByteArray());
                parts = new ByteArrayOutputStream();
            }
            socket.request(1);
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            end(socket);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            end(socket);
        }

        void end(WebSocket socket) {
            try {
                socket.abort();
                queue.execute(() -> {
                    if (!isOver) {
                        isOver = true;
                        session.closed();
                    }
                });
            } catch (Error failure) {
                Shortage.rethrowOthers(failure);
                endSoon.later();
            }
        }
    }

    /* The JDK takes one message at a time. */
    private static final class Outgoing implements SocketConnection {

        private final WebSocket socket;
        private final Incoming incoming;
        private final AtomicLong queued = new AtomicLong();

        /* It owns the future of the last write. */
        private final SerialQueue queue;
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

        Outgoing(WebSocket socket, Incoming incoming) {
            this.socket = socket;
            this.incoming = incoming;
            incoming.opened = socket;
            queue = SerialQueue.direct(incoming::failed);
        }

        @Override
        public void send(byte[] message) {
            queued.addAndGet(message.length);
            queue.execute(() -> write(message.length, () -> socket.sendBinary(ByteBuffer.wrap(message), true)));
        }

        /* RFC 6455 allows a pong without a ping (5.5.3), and a server does not answer it. */
        void probe() {
            queue.execute(() -> write(0, () -> socket.sendPong(ByteBuffer.allocate(0))));
        }

        private void write(int bytes, Supplier<CompletableFuture<WebSocket>> frame) {
            if (incoming.isBroken) {
                return;
            }
            last = last.thenCompose(sent -> frame.get()).whenComplete((sent, failure) -> {
                queued.addAndGet(-bytes);
                if (failure != null) {
                    incoming.failed();
                }
            });
        }

        @Override
        public long queuedBytes() {
            return queued.get();
        }

        @Override
        public void close(int code, String reason) {
            queue.execute(this::writeClose);
        }

        private void writeClose() {
            last = Workers.shared()
                    .orTimeout(last.thenCompose(sent -> socket.sendClose(WebSocket.NORMAL_CLOSURE, "")), CLOSE_TIMEOUT)
                    .whenComplete((sent, failure) -> incoming.endSoon.run());
        }
    }
}
