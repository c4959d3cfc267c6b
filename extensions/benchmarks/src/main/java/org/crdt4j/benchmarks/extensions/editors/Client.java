// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import java.io.ByteArrayOutputStream;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.crdt4j.yjs.YChange;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.jspecify.annotations.Nullable;

/**
 * An editor that speaks the protocol of y-websocket or of Hocuspocus. Each change appends the time at which it was due. Deliveries are counted in the text
 * that arrives, so they count however the server combines them.
 */
final class Client implements WebSocket.Listener {

    private static final int SYNC = 0;
    private static final int AWARENESS = 1;
    private static final int AUTHENTICATION = 2;
    private static final int STATE_VECTOR = 0;
    private static final int ANSWER = 1;
    private static final int UPDATE = 2;

    final CompletableFuture<Client> synced = new CompletableFuture<>();
    final CompletableFuture<Boolean> filled = new CompletableFuture<>();

    /* Hocuspocus begins each message with the name of the document. */
    private final byte[] address;
    private final int id;
    private final LongConsumer arrived;
    private final YDocument document;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();
    private CompletableFuture<WebSocket> sending = opened;
    private int cursorMoves;

    /** @param name the document for Hocuspocus; null for y-websocket, which has it in the URL */
    Client(int id, @Nullable String name, LongConsumer arrived) {
        this.address = name == null ? new byte[0] : message(name.getBytes(StandardCharsets.UTF_8));
        this.id = id;
        this.arrived = arrived;
        document = new YDocument(id);
        document.text("notes");
        document.onChange(this::changed);
        if (name != null) {
            send(new byte[0], AUTHENTICATION, 0);
        }
        send(document.stateVector(), SYNC, STATE_VECTOR);
    }

    /** Types, and moves the cursor. */
    synchronized void type(long dueNanos) {
        YText text = document.text("notes");
        text.insert(text.length(), dueNanos + " ");
        byte[] state = ("{\"user\":{\"name\":\"user " + id + "\"},\"cursor\":" + text.length() + "}")
                .getBytes(StandardCharsets.UTF_8);
        send(message(state, 1, id, ++cursorMoves), AWARENESS);
    }

    synchronized void close() {
        sending = sending.thenCompose(socket -> socket.sendClose(WebSocket.NORMAL_CLOSURE, ""));
    }

    synchronized String text() {
        return document.text("notes").value();
    }

    synchronized int paragraphs() {
        return document.xml("default").size();
    }

    private void changed(YChange change) {
        if (change.isLocal()) {
            send(change.update(), SYNC, UPDATE);
            return;
        }
        filled.complete(true);
        change.text("notes").text().splices().stream()
                .flatMap(splice -> Arrays.stream(splice.inserted().split(" ")))
                .forEach(due -> arrived.accept(Long.parseLong(due)));
    }

    /* some numbers, then the content with its length */
    private static byte[] message(byte[] content, int... numbers) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int at = 0; at <= numbers.length; at++) {
            int rest = at < numbers.length ? numbers[at] : content.length;
            for (; rest > 0x7F; rest >>>= 7) {
                out.write(rest & 0x7F | 0x80);
            }
            out.write(rest);
        }
        out.writeBytes(content);
        return out.toByteArray();
    }

    private synchronized void send(byte[] content, int... kind) {
        byte[] body = message(content, kind);
        ByteBuffer message = ByteBuffer.allocate(address.length + body.length)
                .put(address)
                .put(body)
                .flip();
        sending = sending.thenCompose(socket -> socket.sendBinary(message, true));
    }

    @Override
    public void onOpen(WebSocket socket) {
        socket.request(Long.MAX_VALUE);
        opened.complete(socket);
    }

    @Override
    public synchronized @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean isLast) {
        byte[] part = new byte[data.remaining()];
        data.get(part);
        parts.writeBytes(part);
        if (isLast) {
            take(Arrays.copyOfRange(parts.toByteArray(), address.length, parts.size()));
            parts.reset();
        }
        return null;
    }

    private void take(byte[] message) {
        if (message[0] != SYNC) {
            return;
        }
        int lastOfLength = 2;
        while (message[lastOfLength] < 0) {
            lastOfLength++;
        }
        byte[] content = Arrays.copyOfRange(message, lastOfLength + 1, message.length);
        if (message[1] == STATE_VECTOR) {
            send(document.updateSince(content), SYNC, ANSWER);
        } else {
            document.apply(content);
            synced.complete(this);
        }
    }
}
