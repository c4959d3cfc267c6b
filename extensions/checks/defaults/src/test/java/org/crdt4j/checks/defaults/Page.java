// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/** A page that edits a map through the protocol of y-websocket. Like a browser, it reconnects and sends what the server lacks. */
final class Page {

    static final String DOCUMENT = "notes";

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int SYNC = 0;
    private static final int STATE_VECTOR = 0;
    private static final int ANSWER = 1;
    private static final int UPDATE = 2;

    private final URI address;
    private final YDocument document = new YDocument();
    private Incoming incoming = new Incoming();
    private WebSocket socket;

    Page(int port) {
        address = URI.create("ws://127.0.0.1:" + port + "/" + DOCUMENT);
    }

    void add(String key) {
        byte[] before = document.stateVector();
        document.map("keys").put(key, true);
        if (isConnected()) {
            send(UPDATE, document.updateSince(before));
        }
    }

    /** Connects if necessary, takes the messages that have arrived, and returns the keys. */
    Set<String> synchronise() {
        if (!isConnected()) {
            connect();
        }
        for (byte[] message = incoming.inbox.poll(); message != null; message = incoming.inbox.poll()) {
            ByteInput in = new ByteInput(message);
            if (in.octet() == SYNC) {
                int step = in.octet();
                if (step == STATE_VECTOR) {
                    send(ANSWER, document.updateSince(in.octets()));
                } else {
                    document.apply(in.octets());
                }
            }
        }
        return Set.copyOf(document.map("keys").keys());
    }

    private boolean isConnected() {
        return socket != null && !socket.isInputClosed() && !socket.isOutputClosed();
    }

    private void connect() {
        incoming = new Incoming();
        try {
            socket = HTTP.newWebSocketBuilder().buildAsync(address, incoming).join();
            send(STATE_VECTOR, document.stateVector());
        } catch (CompletionException refused) {
            System.out.println("a page cannot connect: " + refused.getCause());
        }
    }

    private void send(int step, byte[] content) {
        byte[] message =
                new ByteOutput().octet(SYNC).octet(step).octets(content).toBytes();
        try {
            socket.sendBinary(ByteBuffer.wrap(message), true).join();
        } catch (CompletionException broken) {
            socket.abort();
        }
    }

    /** What one connection has received. Its late or incomplete messages must not mix with those of the next. */
    private static final class Incoming implements WebSocket.Listener {

        private final Queue<byte[]> inbox = new ConcurrentLinkedQueue<>();
        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean isLast) {
            while (data.hasRemaining()) {
                parts.write(data.get());
            }
            if (isLast) {
                inbox.add(parts.toByteArray());
                parts.reset();
            }
            from.request(1);
            return null;
        }
    }
}
