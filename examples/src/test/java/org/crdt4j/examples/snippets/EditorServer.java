// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.crdt4j.yjs.endpoint.YConnection;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.crdt4j.yjs.endpoint.YSession;
import org.java_websocket.WebSocket;
import org.java_websocket.drafts.Draft_6455;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.server.WebSocketServer;

@SuppressWarnings("AddressSelection") // A literal address needs no lookup.
// snippet: yjs-server
public class EditorServer extends WebSocketServer {
    private final YEndpoint<String> endpoint;

    public EditorServer(int port, YEndpoint<String> endpoint) {
        // 32 threads, which share the waits for the disk; messages of at most 2 MiB
        super(new InetSocketAddress("127.0.0.1", port), 32, List.of(new Draft_6455(List.of(), 2 << 20)));
        this.endpoint = endpoint;
        setTcpNoDelay(true); // otherwise a keystroke takes 40 ms
    }

    @Override
    public void onOpen(WebSocket socket, ClientHandshake request) {
        String document = "doc" + request.getResourceDescriptor(); // ws://127.0.0.1:1234/notes is doc/notes
        String user = "ann"; // from a cookie or a token of the request
        socket.setAttachment(endpoint.open(document, user, new YConnection() {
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
        }));
    }

    @Override
    public void onMessage(WebSocket socket, ByteBuffer message) {
        byte[] bytes = new byte[message.remaining()];
        message.get(bytes);
        socket.<YSession>getAttachment().receive(bytes);
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason, boolean remote) {
        socket.<YSession>getAttachment().close();
    }

    @Override
    public void onMessage(WebSocket socket, String message) {
        socket.close(1003, "binary messages only");
    }

    @Override
    public void onError(WebSocket socket, Exception failure) {
        failure.printStackTrace();
    }

    @Override
    public void onStart() {}
}
// end
