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
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.spaces.threads.SerialQueue;
import org.jspecify.annotations.Nullable;

/** Connects by the WebSocket client of the JDK. Thread-safe. */
final class JdkNetwork implements ClientNetwork {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
    private static final int CLOSE_SECONDS = 5;

    /* An HTTP client has threads and cannot be closed, so all share one. */
    private static final class Shared {
        static final HttpClient HTTP = HttpClient.newHttpClient();
    }

    private final URI server;
    private final @Nullable HttpClient http;

    JdkNetwork(URI server, @Nullable HttpClient http) {
        boolean isWebSocket = "ws".equalsIgnoreCase(server.getScheme()) || "wss".equalsIgnoreCase(server.getScheme());
        if (!isWebSocket || server.getHost() == null || server.getFragment() != null) {
            throw new IllegalArgumentException("the address of a server looks like wss://example.com/spaces");
        }
        this.server = server;
        this.http = http;
    }

    @Override
    public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
        WebSocket.Builder builder =
                (http == null ? Shared.HTTP : http).newWebSocketBuilder().connectTimeout(CONNECT_TIMEOUT);
        if (!token.isEmpty() && token.chars().allMatch(each -> each > ' ' && each <= '~')) {
            builder.header("Authorization", "Bearer " + token);
        }
        Incoming incoming = new Incoming(session);
        return builder.buildAsync(server, incoming).handle((socket, failure) -> {
            if (failure == null) {
                return new Outgoing(socket, incoming);
            } else if (failure.getCause() instanceof WebSocketHandshakeException refused) {
                throw new CompletionException(
                        new HandshakeRefusedException(refused.getResponse().statusCode(), refused));
            }
            throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
        });
    }

    private static final class Incoming implements WebSocket.Listener {

        private final SocketSession session;

        /* It owns the other fields, and makes all calls of the session. */
        private final SerialQueue queue = SerialQueue.direct();
        private ByteArrayOutputStream parts = new ByteArrayOutputStream();
        private boolean isOver;

        Incoming(SocketSession session) {
            this.session = session;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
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
            queue.execute(() -> write(message));
        }

        private void write(byte[] message) {
            last = last.thenCompose(sent -> socket.sendBinary(ByteBuffer.wrap(message), true))
                    .whenComplete((sent, failure) -> {
                        queued.addAndGet(-message.length);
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
