// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteOutput;

/** Makes the copies of a document that pages keep in the browser, and offers them to a server for editors. */
final class LocalCopies {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int INVALID = 4400;
    private static final int DELETED = 4410;

    private LocalCopies() {}

    /** Returns a copy in which one client has written the text {@code notes}. */
    static YDocument written(long client, String text) {
        YDocument document = new YDocument(client);
        document.text("notes").insert(0, text);
        return document;
    }

    /**
     * Connects a page, and returns whether the server takes its copy. The page ends with an invalid message, so the server always closes it.
     *
     * @param isEarly whether the page has read its copy before it sends its first state vector
     */
    static boolean isAdmitted(int port, String name, YDocument copy, boolean isEarly) {
        CompletableFuture<Integer> closeCode = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
                closeCode.complete(code);
                return null;
            }
        };
        URI address = URI.create("ws://127.0.0.1:" + port + "/" + name);
        WebSocket socket = Waiting.forResult(HTTP.newWebSocketBuilder().buildAsync(address, listener));
        try {
            send(socket, 0, (isEarly ? copy : new YDocument()).stateVector());
            send(socket, 2, copy.encode());
            send(socket, 9, new byte[0]);
            int code = Waiting.forResult(closeCode);
            assertEquals(code == DELETED ? DELETED : INVALID, code);
            return code != DELETED;
        } finally {
            socket.abort();
        }
    }

    private static void send(WebSocket socket, int step, byte[] content) {
        byte[] message = new ByteOutput().octet(0).octet(step).octets(content).toBytes();
        Waiting.forResult(socket.sendBinary(ByteBuffer.wrap(message), true).exceptionally(closed -> socket));
    }
}
