// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.shop;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.crdt4j.yjs.YDocument;

/** A page with y-websocket. Its messages must have less than 128 bytes, so that a length is one byte. */
final class Browser implements WebSocket.Listener, AutoCloseable {

    final YDocument document = new YDocument();
    final CompletableFuture<Integer> closeCode = new CompletableFuture<>();

    private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private final WebSocket socket;

    Browser(String address, Map<String, String> headers) {
        WebSocket.Builder builder = HttpClient.newHttpClient().newWebSocketBuilder();
        headers.forEach(builder::header);
        socket = builder.buildAsync(URI.create(address), this).join();
    }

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

    void ask() {
        send(0, document.stateVector());
    }

    void type(int index, String text) {
        document.text("notes").insert(index, text);
        send(2, document.encode());
    }

    void sendCustom(int kind) {
        socket.sendBinary(ByteBuffer.wrap(new byte[] {(byte) kind}), true).join();
    }

    private void send(int step, byte[] content) {
        ByteBuffer message = ByteBuffer.allocate(content.length + 3);
        message.put(new byte[] {0, (byte) step, (byte) content.length}).put(content);
        socket.sendBinary(message.flip(), true).join();
    }

    /** Takes updates until the text is there. */
    void await(String text) throws InterruptedException {
        while (!document.text("notes").value().equals(text)) {
            byte[] message = messages.take();
            if (message[0] == 0 && message[1] > 0) {
                document.apply(Arrays.copyOfRange(message, 3, message.length));
            }
        }
    }

    boolean hasReceived() {
        return messages.stream().anyMatch(message -> message[0] == 0);
    }

    @Override
    public void close() {
        socket.abort();
    }
}
