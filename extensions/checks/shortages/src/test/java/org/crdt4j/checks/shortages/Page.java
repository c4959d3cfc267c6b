// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/**
 * A page with the provider y-websocket. Like that provider, it sends an edit once, and sends what the server lacks only when the server asks.
 * It renews its awareness every 15 seconds, and connects again when its socket closes or has been silent for 30 seconds.
 */
final class Page {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long AWARENESS_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int SYNC = 0;
    private static final int AWARENESS = 1;
    private static final int STATE_VECTOR = 0;
    private static final int ANSWER = 1;
    private static final int UPDATE = 2;

    private final URI address;
    private final long client = new Random().nextInt(Integer.MAX_VALUE);
    private final YDocument document = new YDocument(client);
    private Socket socket;
    private int connections;
    private long awarenessClock;

    Page(int port, String user) {
        address = URI.create("ws://127.0.0.1:" + port + "/" + EditorsPart.DOCUMENT + "?token=" + user);
        socket = new Socket();
    }

    synchronized void type(String word) {
        byte[] before = document.stateVector();
        EditorsPart.type(document, word);
        socket.sendSync(UPDATE, document.updateSince(before));
    }

    synchronized Content content() {
        return EditorsPart.wordsOf(document);
    }

    synchronized boolean isSynced() {
        return socket.isSynced && !socket.isClosed;
    }

    /** Does what the timers of the provider do. */
    synchronized void tick() {
        long now = System.nanoTime();
        if (now - socket.heardAt > SILENCE_NANOS) {
            socket.close();
        }
        if (socket.isClosed && now - socket.heardAt > RETRY_NANOS) {
            socket = new Socket();
        } else if (now - socket.announcedAt > AWARENESS_NANOS) {
            socket.announce();
        }
    }

    /** Closes the socket. The next ticks open another. */
    synchronized void disconnect() {
        socket.close();
    }

    @Override
    public synchronized String toString() {
        return (isSynced() ? "synced" : "not synced") + " after " + connections + " connections, with "
                + content().count() + " words";
    }

    /** One attempt to connect. The monitor of the page guards its fields. */
    private final class Socket implements WebSocket.Listener {

        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
        private WebSocket open;
        private CompletableFuture<WebSocket> sent;
        private long heardAt = System.nanoTime();
        private long announcedAt = heardAt;
        private boolean isSynced;
        private boolean isClosed;

        Socket() {
            var unused = HTTP.newWebSocketBuilder().buildAsync(address, this).whenComplete(this::closeAfterFailure);
        }

        @Override
        public void onOpen(WebSocket opened) {
            synchronized (Page.this) {
                open = opened;
                sent = CompletableFuture.completedFuture(opened);
                if (isClosed) {
                    opened.abort();
                    return;
                }
                connections++;
                sendSync(STATE_VECTOR, document.stateVector());
                announce();
            }
            opened.request(1);
        }

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean isLast) {
            synchronized (Page.this) {
                while (data.hasRemaining()) {
                    parts.write(data.get());
                }
                if (isLast && !isClosed) {
                    take(new ByteInput(parts.toByteArray()));
                    parts.reset();
                }
            }
            from.request(1);
            return null;
        }

        private void take(ByteInput message) {
            heardAt = System.nanoTime();
            if (message.octet() == SYNC) {
                int step = message.octet();
                if (step == STATE_VECTOR) {
                    sendSync(ANSWER, document.updateSince(message.octets()));
                } else {
                    document.apply(message.octets());
                    isSynced |= step == ANSWER;
                }
            }
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            close();
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            close();
        }

        void announce() {
            announcedAt = System.nanoTime();
            ByteOutput state = new ByteOutput()
                    .number(1)
                    .number(client)
                    .number(++awarenessClock)
                    .string("{}");
            send(new ByteOutput().octet(AWARENESS).part(state));
        }

        void sendSync(int step, byte[] content) {
            send(new ByteOutput().octet(SYNC).octet(step).octets(content));
        }

        private void send(ByteOutput message) {
            if (open != null && !isClosed) {
                sent = sent.thenCompose(ready -> ready.sendBinary(ByteBuffer.wrap(message.toBytes()), true))
                        .whenComplete(this::closeAfterFailure);
            }
        }

        private void closeAfterFailure(WebSocket any, Throwable failure) {
            if (failure != null) {
                close();
            }
        }

        void close() {
            synchronized (Page.this) {
                if (!isClosed) {
                    isClosed = true;
                    heardAt = System.nanoTime();
                    if (open != null) {
                        open.abort();
                    }
                }
            }
        }
    }
}
