// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.editors;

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
 * An editor that speaks the protocol of y-websocket. Each change appends the time at which it was due. Deliveries are counted in the text
 * that arrives, so they count however the server combines them.
 */
final class Client implements WebSocket.Listener {

    private static final int SYNC = 0;
    private static final int AWARENESS = 1;
    private static final int STATE_VECTOR = 0;
    private static final int ANSWER = 1;
    private static final int UPDATE = 2;

    final CompletableFuture<Boolean> synced = new CompletableFuture<>();
    private final int id;
    private final LongConsumer arrived;
    private final YDocument document;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();
    private CompletableFuture<WebSocket> sending = opened;
    private int cursorMoves;

    Client(int id, LongConsumer arrived) {
        this.id = id;
        this.arrived = arrived;
        document = new YDocument(id);
        document.text("notes");
        document.onChange(this::changed);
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

    synchronized String text() {
        return document.text("notes").value();
    }

    private void changed(YChange change) {
        if (change.isLocal()) {
            send(change.update(), SYNC, UPDATE);
            return;
        }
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

    private void send(byte[] content, int... kind) {
        ByteBuffer message = ByteBuffer.wrap(message(content, kind));
        sending = sending.thenCompose(socket -> socket.sendBinary(message, true));
    }

    @Override
    public void onOpen(WebSocket socket) {
        socket.request(Long.MAX_VALUE);
        opened.complete(socket);
    }

    @Override
    public synchronized @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean isLast) {
        while (data.hasRemaining()) {
            parts.write(data.get());
        }
        if (isLast) {
            take(parts.toByteArray());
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
            synced.complete(true);
        }
    }
}
