// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.websocket.server.WsSci;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.servlet.SocketServlet;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each test blocks one kind of callback on more sockets than the web server has threads. The calls stay blocked until the test has ended, so
 * a socket that waited for one of them would never be served.
 */
@Tag("long")
final class BlockedSocketsTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int MANY = 220;

    /* the kinds of messages of a Hocuspocus provider */
    private static final byte[] UPDATE = {0, 2};
    private static final byte[] TOKEN = {2, 0};
    private static final byte[] STATELESS = {5};
    private static final byte[] CLOSE = {7};

    abstract static class AnyWebServer {
        private final CountDownLatch released = new CountDownLatch(1);
        private final Semaphore blocked = new Semaphore(0);
        private final List<WebSocket> sockets = new ArrayList<>();
        private final Spaces spaces =
                Spaces.builder("server").store(new MemoryStore()).open();

        final YEditors editors = YEditors.builder(spaces)
                .access(request -> {
                    blockIf(request.token().equals("slow"));
                    return YGrant.write("ann");
                })
                .onStateless(message -> blockIf(true))
                .build();
        final SpaceEndpoint clients = SpaceEndpoint.<String>builder(
                        spaces,
                        (token, handshake) -> {
                            blockIf(token.equals("slow"));
                            return Optional.of(token);
                        },
                        (user, space) -> {
                            blockIf(space.equals("slow"));
                            return Access.WRITE;
                        })
                .build();
        int port;

        abstract void stopServer() throws Exception;

        @AfterEach
        void stop() throws Exception {
            released.countDown();
            stopServer();
            sockets.forEach(WebSocket::abort);
            editors.close();
            clients.close();
            spaces.close();
        }

        private void blockIf(boolean condition) {
            try {
                if (condition) {
                    blocked.release();
                    released.await();
                }
            } catch (InterruptedException interruption) {
                throw new AssertionError(interruption);
            }
        }

        private URI address(String path) {
            return URI.create("ws://127.0.0.1:" + port + path);
        }

        private WebSocket connect(String path, byte[]... messages) throws Exception {
            WebSocket socket = HTTP.newWebSocketBuilder()
                    .buildAsync(address(path), new WebSocket.Listener() {})
                    .get(2, TimeUnit.MINUTES);
            sockets.add(socket);
            send(socket, messages);
            return socket;
        }

        private void awaitBlocked(int calls) throws InterruptedException {
            assertTrue(
                    blocked.tryAcquire(calls, 2, TimeUnit.MINUTES), blocked.availablePermits() + " calls have begun");
        }

        private CompletableFuture<String> nextText(String document) {
            CompletableFuture<String> text = new CompletableFuture<>();
            editors.document(document)
                    .onChange(change -> text.complete(editors.document(document)
                            .read(present -> present.text("t").value())));
            return text;
        }

        private void assertOthersAreServed() throws Exception {
            awaitBlocked(MANY);
            CompletableFuture<String> text = nextText("notes");
            connect("/editors", token("notes", "quick"), typing("notes"));
            assertEquals("x", text.get(2, TimeUnit.MINUTES));
            try (Spaces device = Spaces.builder("ann")
                    .store(new MemoryStore())
                    .server(address("/clients"), () -> "ann")
                    .open()) {
                Space list = device.space("list");
                list.sync().confirm(() -> list.counter("n").increment()).get(2, TimeUnit.MINUTES);
            }
        }

        @Test
        void authenticators() throws Exception {
            for (int index = 0; index < MANY; index++) {
                connect("/clients", hello("slow"));
            }
            assertOthersAreServed();
        }

        @Test
        void accessRules() throws Exception {
            for (int index = 0; index < MANY; index++) {
                connect("/clients", hello("guest"), Frames.encode(new Frame.Watch(List.of("slow"), List.of(0L))));
            }
            assertOthersAreServed();
        }

        @Test
        void accessFunctionsOfEditors() throws Exception {
            for (int index = 0; index < MANY; index++) {
                connect("/editors", token("notes", "slow"), typing("notes"));
            }
            assertOthersAreServed();
        }

        @Test
        void listenersForStatelessMessages() throws Exception {
            for (int index = 0; index < MANY; index++) {
                connect("/editors", token("notes", "quick"), message("notes", STATELESS, "hello".getBytes(UTF_8)));
            }
            assertOthersAreServed();
        }

        @Test
        void listenersOfDocuments() throws Exception {
            for (int index = 0; index < MANY; index++) {
                String document = "blocked" + index;
                editors.document(document).onChange(change -> blockIf(true));
                WebSocket socket = connect("/editors", token(document, "quick"));
                long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
                while (editors.sessions(document) == 0) { // so that the edit finds an idle queue
                    assertTrue(System.nanoTime() - deadline < 0, "the document is not opened");
                    LockSupport.parkNanos(100_000);
                }
                send(socket, typing(document));
            }
            assertOthersAreServed();
        }

        @Test
        void documentsOfOneSocketDoNotWaitForEachOther_andEachKeepsItsOrder() throws Exception {
            WebSocket socket = connect("/editors");
            for (int index = 0; index < 50; index++) {
                send(socket, token("waiting" + index, "slow"));
            }
            awaitBlocked(50);
            CompletableFuture<String> waiting = nextText("waiting0");
            CompletableFuture<String> notes = nextText("notes");
            send(socket, typing("waiting0"), message("waiting0", CLOSE, new byte[0]));
            send(socket, token("notes", "quick"), typing("notes"));
            assertEquals("x", notes.get(2, TimeUnit.MINUTES));

            released.countDown();
            assertEquals("x", waiting.get(2, TimeUnit.MINUTES));
        }
    }

    @Nested
    final class Embedded extends AnyWebServer {
        private SocketServer server;

        @BeforeEach
        void start() {
            server = SocketServer.builder()
                    .endpoint("/editors", editors)
                    .endpoint("/clients", clients)
                    .start();
            port = server.port();
        }

        @Override
        void stopServer() {
            server.close();
        }
    }

    @Nested
    final class InTomcat extends AnyWebServer {
        private final Tomcat tomcat = new Tomcat();

        @BeforeEach
        void start(@TempDir Path directory) throws Exception {
            tomcat.setSilent(true);
            tomcat.setBaseDir(directory.toString());
            tomcat.setPort(0);
            tomcat.getConnector().setProperty("address", "127.0.0.1");
            Context context = tomcat.addContext("", null);
            context.addServletContainerInitializer(new WsSci(), null);
            Tomcat.addServlet(context, "editors", new SocketServlet(editors));
            context.addServletMapping("/editors/*", "editors");
            Tomcat.addServlet(context, "clients", new SocketServlet(clients));
            context.addServletMapping("/clients/*", "clients");
            tomcat.start();
            port = tomcat.getConnector().getLocalPort();
        }

        @Override
        void stopServer() throws Exception {
            tomcat.stop();
            tomcat.destroy();
        }
    }

    private static void send(WebSocket socket, byte[]... messages) throws Exception {
        for (byte[] message : messages) {
            socket.sendBinary(ByteBuffer.wrap(message), true).get(2, TimeUnit.MINUTES);
        }
    }

    private static byte[] hello(String token) {
        return Frames.encode(new Frame.Hello(Frame.VERSION, new DeviceKey(new byte[DeviceKey.BYTES]), token));
    }

    private static byte[] token(String document, String token) {
        return message(document, TOKEN, token.getBytes(UTF_8));
    }

    private static byte[] typing(String document) {
        YDocument page = new YDocument();
        page.text("t").insert(0, "x");
        return message(document, UPDATE, page.encode());
    }

    /* The name and the content are shorter than 128 bytes, so each length takes one byte. */
    private static byte[] message(String document, byte[] kind, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(document.length());
        out.writeBytes(document.getBytes(UTF_8));
        out.writeBytes(kind);
        out.write(content.length);
        out.writeBytes(content);
        return out.toByteArray();
    }
}
