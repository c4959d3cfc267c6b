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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.crdt4j.platform.Delays;
import org.crdt4j.spaces.threads.SerialQueue;
import org.jspecify.annotations.Nullable;

/** Connects by the WebSocket client of the JDK. Thread-safe. */
final class JdkNetwork implements ClientNetwork {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
    private static final int CLOSE_SECONDS = 5;

    /* The first write to a closed socket succeeds, and a proxy may pass one more on before it notices the end itself. */
    private static final int PROBES = 3;
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(2_500);

    /* An HTTP client has threads and cannot be closed, so all share one. */
    private static final class Shared {
        static final HttpClient HTTP = HttpClient.newHttpClient();
    }

    private final URI server;
    private final @Nullable HttpClient http;
    private final BiConsumer<Duration, Runnable> timer;

    JdkNetwork(URI server, @Nullable HttpClient http) {
        this(server, http, Delays::runAfter);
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
        WebSocket.Builder builder =
                (http == null ? Shared.HTTP : http).newWebSocketBuilder().connectTimeout(CONNECT_TIMEOUT);
        if (!token.isEmpty() && token.chars().allMatch(each -> each > ' ' && each <= '~')) {
            builder.header("Authorization", "Bearer " + token);
        }
        Incoming incoming = new Incoming(session, new Probes(timer));
        return builder.buildAsync(server, incoming).handle((socket, failure) -> {
            if (failure == null) {
                Outgoing outgoing = new Outgoing(socket, incoming);
                incoming.probes.start(outgoing::probe);
                return outgoing;
            } else if (failure.getCause() instanceof WebSocketHandshakeException refused) {
                throw new CompletionException(
                        new HandshakeRefusedException(refused.getResponse().statusCode(), refused));
            }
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
        private final SerialQueue queue = SerialQueue.direct();
        private ByteArrayOutputStream parts = new ByteArrayOutputStream();
        private boolean isOver;

        Incoming(SocketSession session, Probes probes) {
            this.session = session;
            this.probes = probes;
        }

        @Override
        public @Nullable CompletionStage<?> onPing(WebSocket socket, ByteBuffer data) {
            probes.frameArrived();
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            probes.frameArrived();
            byte[] part = new byte[data.remaining()];
            data.get(part);
            queue.execute(() -> take(socket, part, last));
            return null;
        }

        private void take(WebSocket socket, byte[] part, boolean last) {
            if (isOver || (long) parts.size() + part.length > session.maxMessageBytes()) {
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
            socket.abort();
            queue.execute(() -> {
                if (!isOver) {
                    isOver = true;
                    session.closed();
                }
            });
        }
    }

    /* The JDK takes one message at a time. */
    private static final class Outgoing implements SocketConnection {

        private final WebSocket socket;
        private final Incoming incoming;
        private final AtomicLong queued = new AtomicLong();

        /* It owns the future of the last write. */
        private final SerialQueue queue = SerialQueue.direct();
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

        Outgoing(WebSocket socket, Incoming incoming) {
            this.socket = socket;
            this.incoming = incoming;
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
            last = last.thenCompose(sent -> frame.get()).whenComplete((sent, failure) -> {
                queued.addAndGet(-bytes);
                if (failure != null) {
                    var unused = CompletableFuture.runAsync(() -> incoming.end(socket));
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
            last = last.thenCompose(sent -> socket.sendClose(WebSocket.NORMAL_CLOSURE, ""))
                    .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
                    .whenCompleteAsync((sent, failure) -> incoming.end(socket));
        }
    }
}
