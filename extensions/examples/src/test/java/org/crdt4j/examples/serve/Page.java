// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/** A page with y-websocket. It is synchronised when its constructor returns. */
public final class Page implements AutoCloseable {

    private static final int SYNC = 0;
    private static final int DENIED = 2;
    private static final int ANSWER = 1;
    private static final int UPDATE = 2;

    public final YDocument document = new YDocument();
    public final CompletableFuture<Integer> closeCode = new CompletableFuture<>();

    private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    private final WebSocket socket;

    public Page(int port, String target) throws InterruptedException {
        this(addressOf(port, target));
        document.apply(awaitSync(ANSWER));
    }

    private Page(URI address) {
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(address, new Listener())
                .join();
        send(0, document.stateVector());
    }

    private static URI addressOf(int port, String target) {
        return URI.create("ws://127.0.0.1:" + port + target);
    }

    /** Connects, and returns the code with which the server closes the socket. */
    static int refusalAt(int port, String target) {
        try (Page refused = new Page(addressOf(port, target))) {
            return refused.closeCode.join();
        }
    }

    /** Makes an edit, and sends it. */
    public void edit(Consumer<YDocument> edit) {
        byte[] before = document.stateVector();
        edit.accept(document);
        send(UPDATE, document.updateSince(before));
    }

    private void send(int step, byte[] content) {
        byte[] message =
                new ByteOutput().octet(SYNC).octet(step).octets(content).toBytes();
        socket.sendBinary(ByteBuffer.wrap(message), true).join();
    }

    private byte[] awaitSync(int step) throws InterruptedException {
        while (true) {
            ByteInput in = new ByteInput(messages.take());
            if (in.octet() == SYNC && in.octet() == step) {
                return in.octets();
            }
        }
    }

    /** Returns the reason of the next refusal of an edit. */
    String awaitDenial() throws InterruptedException {
        while (true) {
            ByteInput in = new ByteInput(messages.take());
            if (in.octet() == DENIED && in.octet() == 0) {
                return in.string();
            }
        }
    }

    @Override
    public void close() {
        socket.abort();
    }

    private final class Listener implements WebSocket.Listener {

        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean isLast) {
            while (data.hasRemaining()) {
                parts.write(data.get());
            }
            if (isLast) {
                messages.add(parts.toByteArray());
                parts.reset();
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            closeCode.complete(code);
            return null;
        }
    }
}
