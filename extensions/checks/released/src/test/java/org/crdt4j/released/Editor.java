// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.crdt4j.yjs.YDocument;

/** A page that edits a document through the protocol of y-websocket. It takes messages only while the test calls it. */
final class Editor implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final byte SYNC = 0;
    private static final byte STATE_VECTOR = 0;
    private static final byte ANSWER = 1;
    private static final byte UPDATE = 2;

    private final YDocument document;
    private Incoming incoming = new Incoming();
    private WebSocket socket;
    private boolean isAnswered;

    Editor(long client) {
        document = new YDocument(client);
    }

    /** Connects, and waits until the page has the server's document. */
    Editor open(AnySpaces server, String name) {
        URI address = URI.create("ws://127.0.0.1:" + server.port() + "/editors/" + name);
        socket = Waiting.forResult(HTTP.newWebSocketBuilder().buildAsync(address, incoming));
        isAnswered = false;
        send(STATE_VECTOR, document.stateVector());
        Waiting.until("the document " + name, () -> {
            takeMessages();
            return isAnswered;
        });
        return this;
    }

    /** Edits the document, also while the page is closed. */
    void edit(Consumer<YDocument> edits) {
        byte[] before = document.stateVector();
        document.update(() -> edits.accept(document));
        if (socket != null) {
            send(UPDATE, document.updateSince(before));
        }
    }

    String content() {
        takeMessages();
        return Subjects.text(YjsWorkload.read(document));
    }

    /** Returns the content of a Yjs update in the form of {@link #content}. */
    static String contentOf(byte[] update) {
        YDocument document = new YDocument();
        document.apply(update);
        return Subjects.text(YjsWorkload.read(document));
    }

    private void takeMessages() {
        for (byte[] bytes = incoming.inbox.poll(); bytes != null; bytes = incoming.inbox.poll()) {
            ByteBuffer message = ByteBuffer.wrap(bytes);
            if (message.get() == SYNC) {
                byte step = message.get();
                byte[] payload = new byte[readLength(message)];
                message.get(payload);
                if (step == STATE_VECTOR) {
                    send(ANSWER, document.updateSince(payload));
                } else {
                    document.apply(payload);
                    isAnswered |= step == ANSWER;
                }
            }
        }
    }

    private static int readLength(ByteBuffer message) {
        byte next = message.get();
        return next >= 0 ? next : (next & 0x7F) | (readLength(message) << 7);
    }

    private void send(byte step, byte[] payload) {
        ByteBuffer message = ByteBuffer.allocate(payload.length + 7).put(SYNC).put(step);
        int length = payload.length;
        for (; length > 0x7F; length >>>= 7) {
            message.put((byte) (length | 0x80));
        }
        Waiting.forResult(
                socket.sendBinary(message.put((byte) length).put(payload).flip(), true));
    }

    /** What one connection has received. Its late or incomplete messages must not mix with those of the next. */
    private static final class Incoming implements WebSocket.Listener {

        private final Queue<byte[]> inbox = new ConcurrentLinkedQueue<>();
        private final ByteArrayOutputStream partial = new ByteArrayOutputStream();

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean isLast) {
            byte[] part = new byte[data.remaining()];
            data.get(part);
            partial.writeBytes(part);
            if (isLast) {
                inbox.add(partial.toByteArray());
                partial.reset();
            }
            from.request(1);
            return null;
        }
    }

    /** Disconnects. The page keeps its copy, and can be opened again. */
    @Override
    public void close() {
        if (socket != null) {
            socket.abort();
            socket = null;
            incoming = new Incoming();
        }
    }
}
