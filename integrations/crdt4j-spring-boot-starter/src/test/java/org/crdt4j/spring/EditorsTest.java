// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.servlet.ServletContext;
import jakarta.websocket.server.ServerContainer;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.crdt4j.spring.snippets.EditorConfiguration;
import org.crdt4j.spring.snippets.JakartaEditors;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** Browsers edit one document through the two adapters of docs/yjs.md. */
final class EditorsTest {

    /** A browser: keeps a document, and puts the parts of messages together. */
    private static final class Browser implements WebSocket.Listener {
        private final YDocument document = new YDocument();
        private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
        private final WebSocket socket;

        Browser(String address) throws Exception {
            socket = HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(URI.create(address), this)
                    .get(1, TimeUnit.MINUTES);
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

        /** A sync message of this step has the length of its content, here below 128, and the content. */
        void send(int step, byte[] content) {
            byte[] message = new byte[content.length + 3];
            message[1] = (byte) step;
            message[2] = (byte) content.length;
            System.arraycopy(content, 0, message, 3, content.length);
            socket.sendBinary(ByteBuffer.wrap(message), true).join();
        }

        /** Takes updates until the text is there. */
        void await(String text) throws InterruptedException {
            while (!document.text("notes").value().equals(text)) {
                byte[] message = Objects.requireNonNull(messages.poll(1, TimeUnit.MINUTES), "no update");
                if (message[0] == 0 && message[1] > 0) {
                    document.apply(Arrays.copyOfRange(message, 3, message.length));
                }
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void browsers_editOneDocumentThroughBothAdapters() throws Exception {
        try (ConfigurableApplicationContext application = Application.start(
                WebApplicationType.SERVLET, Application.Whole.class, EditorConfiguration.class, "server.port=0")) {
            ServletContext context = application.getBean(ServletContext.class);
            JakartaEditors.addTo(
                    (ServerContainer) context.getAttribute(ServerContainer.class.getName()),
                    application.getBean(YEndpoint.class));
            ReplicatedYDocument.of(application.getBean(Replica.class), "doc/notes")
                    .update(document -> document.text("notes").insert(0, "Hello"));

            String address = "ws://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
            Browser spring = new Browser(address + "/documents/notes");
            Browser jakarta = new Browser(address + "/editor/notes");
            for (Browser browser : new Browser[] {spring, jakarta}) {
                browser.send(0, browser.document.stateVector());
                browser.await("Hello");
            }
            jakarta.document.text("notes").insert(5, ", Dublin");
            jakarta.send(2, jakarta.document.encode());
            spring.await("Hello, Dublin");
            assertEquals("Hello, Dublin", jakarta.document.text("notes").value());
            spring.socket.abort();
            jakarta.socket.abort();
        }
    }
}
