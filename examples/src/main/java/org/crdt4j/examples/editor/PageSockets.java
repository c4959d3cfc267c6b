// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.examples.page.Loopback;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.endpoint.YAccess;
import org.crdt4j.yjs.endpoint.YConnection;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.crdt4j.yjs.endpoint.YSession;
import org.java_websocket.WebSocket;
import org.java_websocket.drafts.Draft_6455;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.server.WebSocketServer;
import org.jspecify.annotations.Nullable;

/** Connects the rich-text editors of browsers on this machine to the documents of one node. */
final class PageSockets extends WebSocketServer implements AutoCloseable {

    /** The name of the shared page in the replica. */
    static final String PAGE = "doc/page";

    private static final long RESUME_MILLIS = 100;
    /* above the limit of the endpoint, which refuses with a code that stops the browser from reconnecting */
    private static final int MAX_FRAME_BYTES = 2 << 20;
    private static final int START_SECONDS = 60;
    private static final int STOP_MILLIS = 1_000;

    private final String node;
    private final YEndpoint<String> endpoint;
    private final CompletableFuture<Integer> port = new CompletableFuture<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "page-sockets");
        thread.setDaemon(true);
        return thread;
    });

    PageSockets(Replica replica) {
        super(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                1,
                List.of(new Draft_6455(List.of(), MAX_FRAME_BYTES)));
        node = replica.name();
        endpoint = new YEndpoint<>(replica, (document, user) -> document.equals(PAGE) ? YAccess.WRITE : YAccess.NONE);
        setTcpNoDelay(true);
        setDaemon(true);
        start();
        ScheduledFuture<?> unused =
                timer.scheduleWithFixedDelay(endpoint::resume, RESUME_MILLIS, RESUME_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the name of the node and its address, for {@code page.js}. */
    String address() {
        return node + " ws://127.0.0.1:"
                + port.orTimeout(START_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public void onStart() {
        port.complete(getPort());
    }

    @Override
    public void onOpen(WebSocket socket, ClientHandshake request) {
        if (!Loopback.isOrigin(request.getFieldValue("Origin"))) {
            socket.close(YSession.FORBIDDEN, "only pages served from this machine may connect");
            return;
        }
        String document = "doc" + request.getResourceDescriptor();
        socket.setAttachment(endpoint.open(document, "anybody", new YConnection() {
            @Override
            public void send(byte[] message) {
                if (socket.isOpen()) {
                    socket.send(message);
                }
            }

            @Override
            public boolean isReady() {
                return !socket.hasBufferedData();
            }

            @Override
            public void close(int code, String reason) {
                socket.close(code, reason);
            }
        }));
    }

    @Override
    public void onMessage(WebSocket socket, ByteBuffer message) {
        YSession session = socket.getAttachment();
        if (session != null) {
            byte[] bytes = new byte[message.remaining()];
            message.get(bytes);
            session.receive(bytes);
        }
    }

    @Override
    public void onMessage(WebSocket socket, String message) {
        socket.close(1003, "binary messages only");
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason, boolean remote) {
        YSession session = socket.getAttachment();
        if (session != null) {
            session.close();
        }
    }

    @Override
    public void onError(@Nullable WebSocket socket, Exception failure) {
        if (socket == null) {
            port.completeExceptionally(failure);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        try {
            stop(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
