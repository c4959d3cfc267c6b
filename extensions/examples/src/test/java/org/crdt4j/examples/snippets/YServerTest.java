// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class YServerTest {

    private static final int ANY_PORT = 0;
    private static final int SYNCHRONISED = 0;

    @Test
    void fiveLines(@TempDir Path folder) throws Exception {
        int port = ANY_PORT;
        Store store = JdbcStore.file(folder.resolve("documents.db"));
        Spaces spaces = Spaces.builder("editors").store(store).open();
        YServer server = YServer.builder(spaces).port(port).start();
        ReplicatedYDocument notes = server.document("notes");
        notes.update(document -> document.text("codemirror").insert(0, "Hello"));
        try (spaces;
                server) {
            assertEquals(SYNCHRONISED, connect(server, "/notes"));
            assertEquals(
                    Map.of("codemirror", "Hello"),
                    ReplicatedYDocument.of(spaces.space("doc/notes"), "document")
                            .read(document -> document.value()));
        }
    }

    @Test
    void program_servesUntilItsInputEnds(@TempDir Path folder) throws Throwable {
        InputStream console = System.in;
        System.setIn(InputStream.nullInputStream());
        try {
            String[] arguments = {folder.resolve("documents.db").toString(), "" + ANY_PORT};
            assertLinesMatch(
                    List.of("editors connect to ws://127.0.0.1:[1-9][0-9]*; press Enter to stop"),
                    Printed.by(() -> EditorServer.main(arguments)));
        } finally {
            System.setIn(console);
        }
    }

    @Test
    void access() throws Exception {
        Map<String, String> usersByToken = Map.of("of-ann", "ann");
        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open()) {
            // snippet: yjs-access
            YServer server = YServer.builder(spaces)
                    .origins("https://app.example.com")
                    .access(request -> {
                        String user = usersByToken.get(request.token());
                        if (user == null) {
                            return YGrant.none();
                        }
                        boolean isOwn = request.document().startsWith(user + "/");
                        return (isOwn ? YGrant.write(user) : YGrant.read(user)).validFor(Duration.ofMinutes(15));
                    })
                    .start();
            // end
            try (server) {
                assertEquals(SYNCHRONISED, connect(server, "/ann/notes?token=of-ann"));
                assertEquals(4403, connect(server, "/ann/notes?token=guessed"));
            }
        }
    }

    /* Asks as y-websocket does, and returns the kind of the first message or the close code. */
    private static int connect(YServer server, String target) throws Exception {
        CompletableFuture<Integer> first = new CompletableFuture<>();
        WebSocket browser = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + server.port() + target), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean isLast) {
                        first.complete((int) data.get());
                        return null;
                    }

                    @Override
                    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                        first.complete(code);
                        return null;
                    }
                })
                .get(2, TimeUnit.MINUTES);
        try {
            var _ = browser.sendBinary(ByteBuffer.wrap(new byte[] {0, 0, 1, 0}), true);
            return first.get(2, TimeUnit.MINUTES);
        } finally {
            browser.abort();
        }
    }
}
