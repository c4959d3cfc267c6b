// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server in a process with the 10 MB of direct memory that images made by buildpacks allow. */
@Tag("slow")
@Timeout(300)
final class DirectMemoryTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final byte[] LARGE = new byte[12 << 20];
    private static final byte[] SMALL = new byte[300 << 10];

    static {
        new Random(1).nextBytes(LARGE);
    }

    private static Process server;
    private static int port;

    /** Prints its port, and serves until its input ends. The answers come from as many threads as Jetty may have. */
    record Server(SocketConnection connection) implements SocketSession {
        private static final Executor REQUESTS = Executors.newFixedThreadPool(200);

        public static void main(String[] arguments) throws IOException {
            SocketServer.Builder builder =
                    SocketServer.builder().endpoint("/", (handshake, connection) -> new Server(connection));
            builder.routes = (method, request) -> Optional.of(new HttpRoutes.Reply(200, Map.of(), LARGE));
            System.out.println(builder.start().port());
            System.in.readAllBytes();
            Runtime.getRuntime().halt(0);
        }

        @Override
        public int maxMessageBytes() {
            return LARGE.length;
        }

        @Override
        public void receive(byte[] message) {
            byte[] answer = message.length == LARGE.length ? LARGE : SMALL;
            REQUESTS.execute(() -> connection.send(answer));
        }

        @Override
        public void closed() {}
    }

    @BeforeAll
    static void start() throws IOException {
        server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxDirectMemorySize=10M",
                        "-Xmx1g",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        port = Integer.parseInt(server.inputReader().readLine());
    }

    @AfterAll
    static void stop() {
        server.destroyForcibly().onExit().join();
    }

    @Test
    void largeReplyOverHttp_arrives() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/document"))
                .build();
        assertArrayEquals(
                LARGE,
                HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray()).body());
    }

    @Test
    void largeMessage_travelsBothWays() throws Exception {
        assertEquals(LARGE.length, ask(LARGE).get());
    }

    @Test
    @Tag("long")
    void manyClientsAtOnce_getTheirAnswers() throws Exception {
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        for (int client = 0; client < 400; client++) {
            answers.add(ask(new byte[20_000]));
        }
        for (CompletableFuture<Integer> answer : answers) {
            assertEquals(SMALL.length, answer.get());
        }
    }

    /** Returns the length of the answer, or the negated code with which the socket was closed. */
    private static CompletableFuture<Integer> ask(byte[] message) {
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            private int length;

            @Override
            public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean isLast) {
                length += data.remaining();
                if (isLast) {
                    answer.complete(length);
                }
                from.request(1);
                return null;
            }

            @Override
            public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
                answer.complete(-code);
                return null;
            }

            @Override
            public void onError(WebSocket from, Throwable failure) {
                answer.completeExceptionally(failure);
            }
        };
        return HTTP.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + port), listener)
                .thenCompose(socket -> socket.sendBinary(ByteBuffer.wrap(message), true))
                .thenCompose(sent -> answer);
    }
}
