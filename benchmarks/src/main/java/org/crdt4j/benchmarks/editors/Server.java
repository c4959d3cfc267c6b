// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.editors;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.yjs.endpoint.YConnection;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.crdt4j.yjs.endpoint.YSession;
import org.java_websocket.WebSocket;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.server.WebSocketServer;

/** An endpoint on a loopback port, with the adapter of the manual. */
final class Server extends WebSocketServer {

    /** Threads that wait for the disk at the same time share one forced write. */
    private static final int THREADS = 32;

    final CompletableFuture<Integer> port = new CompletableFuture<>();
    private final YEndpoint<String> endpoint;

    private record Connection(WebSocket socket) implements YConnection {
        @Override
        public void send(byte[] message) {
            socket.send(message);
        }

        @Override
        public boolean isReady() {
            return !socket.hasBufferedData();
        }

        @Override
        public void close(int code, String reason) {
            socket.close(code, reason);
        }
    }

    Server(YEndpoint<String> endpoint) {
        super(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), THREADS);
        this.endpoint = endpoint;
        setTcpNoDelay(true);
    }

    @Override
    public void onStart() {
        port.complete(getPort());
    }

    @Override
    public void onOpen(WebSocket socket, ClientHandshake request) {
        socket.setAttachment(endpoint.open("doc" + request.getResourceDescriptor(), "user", new Connection(socket)));
    }

    @Override
    public void onMessage(WebSocket socket, ByteBuffer message) {
        byte[] bytes = new byte[message.remaining()];
        message.get(bytes);
        socket.<YSession>getAttachment().receive(bytes);
    }

    @Override
    public void onMessage(WebSocket socket, String message) {
        socket.close(1003, "binary messages only");
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason, boolean remote) {
        socket.<YSession>getAttachment().close();
    }

    @Override
    public void onError(WebSocket socket, Exception failure) {
        port.completeExceptionally(failure);
        System.err.println("server: " + failure);
    }
}
