// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.crdt4j.yjs.YXmlElement;
import org.crdt4j.yjs.endpoint.YAccess;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.junit.jupiter.api.Test;

final class YjsTest {

    private static final int ANY_PORT = 0;

    /** Assembles messages from their parts. */
    private static final class Messages implements WebSocket.Listener {
        private final BlockingQueue<byte[]> all = new LinkedBlockingQueue<>();
        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

        @Override
        public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean isLast) {
            while (data.hasRemaining()) {
                parts.write(data.get());
            }
            if (isLast) {
                all.add(parts.toByteArray());
                parts.reset();
            }
            socket.request(1);
            return null;
        }

        byte[] next() throws InterruptedException {
            byte[] next = all.poll(2, TimeUnit.MINUTES);
            assertEquals(0, next[0], "a sync message");
            return next;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the repeated task has no result, and ends with its timer
    @Test
    void server() throws Exception {
        int port = ANY_PORT;
        try (Replica replica =
                Replica.builder("dublin").type(ReplicatedYDocument.type()).open()) {
            // snippet: yjs-start
            YEndpoint<String> endpoint = new YEndpoint<>(
                    replica, (document, user) -> document.startsWith("doc/public/") ? YAccess.READ : YAccess.WRITE);
            EditorServer server = new EditorServer(port, endpoint);
            server.start();
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            timer.scheduleWithFixedDelay(endpoint::resume, 100, 100, TimeUnit.MILLISECONDS); // slow browsers, cursors
            // end
            ReplicatedYDocument.of(replica, "doc/notes")
                    .update(document -> document.text("codemirror").insert(0, "Hello"));
            Messages messages = new Messages();
            WebSocket browser = connect(server, messages);
            assertEquals(0, messages.next()[1]); // what the server has
            browser.sendBinary(ByteBuffer.wrap(new byte[] {0, 0, 1, 0}), true).join();
            byte[] answer = messages.next();
            YDocument document = new YDocument();
            document.apply(java.util.Arrays.copyOfRange(answer, 3, answer.length));
            assertEquals("Hello", document.text("codemirror").value());
            browser.abort();
            timer.shutdownNow();
            server.stop();
        }
    }

    /* Otherwise the server would collect a message of any size before the endpoint can refuse it. */
    @Test
    void endlessMessage_isRefusedByTheServer() throws Exception {
        try (Replica replica = Replica.builder("dublin").open()) {
            EditorServer server =
                    new EditorServer(ANY_PORT, new YEndpoint<>(replica, (document, user) -> YAccess.READ));
            server.start();
            CompletableFuture<String> ended = new CompletableFuture<>();
            WebSocket browser = connect(server, new WebSocket.Listener() {
                @Override
                public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                    ended.complete(reason);
                    return null;
                }

                @Override
                public void onError(WebSocket socket, Throwable failure) {
                    ended.complete(failure.toString());
                }
            });
            var unused = browser.sendBinary(ByteBuffer.allocate(3 << 20), false);
            ended.get(2, TimeUnit.MINUTES);
            server.stop();
            assertEquals(Set.of(), replica.names());
        }
    }

    private static WebSocket connect(EditorServer server, WebSocket.Listener messages) throws Exception {
        while (server.getPort() <= 0) {
            Thread.onSpinWait();
        }
        return HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + server.getPort() + "/notes"), messages)
                .get(2, TimeUnit.MINUTES);
    }

    @Test
    void documents() throws Throwable {
        assertEquals(
                List.of(
                        "<heading level=\"1\"><strong>Minutes</strong> of today</heading>",
                        "[Splice[index=0, removed=0, inserted=In Dublin. ]]"),
                Printed.by(YjsTest::showDocuments));
    }

    private static void showDocuments() {
        try (Replica replica = Replica.builder("dublin").open()) {
            // snippet: yjs-document
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "minutes");
            page.update(document -> {
                YXmlElement heading = document.xml("prosemirror").insertElement(0, "heading");
                heading.setAttribute("level", 1);
                YText title = heading.insertText(0);
                title.insert(0, "Minutes of today");
                title.format(0, 7, Map.of("strong", Map.of()));
                document.map("meta").put("reviewed", true);
            });
            String xml = page.read(document -> document.xml("prosemirror").value());
            System.out.println(xml);
            // <heading level="1"><strong>Minutes</strong> of today</heading>

            page.onChange(change ->
                    System.out.println(change.change().text("notes").text().splices()));
            page.update(document -> document.text("notes").insert(0, "In Dublin. "));
            // [Splice[index=0, removed=0, inserted=In Dublin. ]]
            // end
        }
    }

    @Test
    void alone() throws Throwable {
        assertEquals(List.of("Hello, Dublin"), Printed.by(YjsTest::showAlone));
    }

    private static void showAlone() {
        YDocument ofAnotherServer = new YDocument();
        ofAnotherServer.text("notes").insert(0, "Hello Dublin");
        byte[] stored = ofAnotherServer.encode();
        // snippet: yjs-alone
        YDocument document = new YDocument();
        document.apply(stored); // what Y.encodeStateAsUpdate gave in Node.js or a browser
        document.text("notes").insert(5, ",");
        System.out.println(document.text("notes")); // Hello, Dublin
        byte[] file = document.encode(); // for Y.applyUpdate
        // end
        ofAnotherServer.apply(file);
        assertEquals("Hello, Dublin", ofAnotherServer.text("notes").value());
    }

    @Test
    void undo() throws Throwable {
        assertEquals(List.of("Hello"), Printed.by(YjsTest::showUndo));
    }

    private static void showUndo() {
        try (Replica replica = Replica.builder("dublin").open()) {
            // snippet: yjs-undo
            ReplicatedYDocument page =
                    ReplicatedYDocument.of(replica, "minutes").rememberingEdits(100);
            page.update(document -> document.text("notes").insert(0, "Hello"));
            page.update(document -> document.text("notes").delete(1, 4));
            page.update(YDocument::undo); // what others have typed meanwhile stays
            String notes = page.read(document -> document.text("notes").value());
            System.out.println(notes); // Hello
            // end
        }
    }
}
