// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.websocket.server.WsSci;
import org.crdt4j.spaces.servlet.SocketServlet;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The embedded server and the servlet behave alike. */
final class AdaptersTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String PAGE = "https://app.example.com";
    private static final int LIMIT = 3 << 20;

    /** Greets with what it knows of the request, and returns each message. */
    private static final class Echo implements SocketEndpoint {
        final Semaphore ticks = new Semaphore(0);
        final Semaphore leavers = new Semaphore(0);
        final BlockingQueue<String> unescaped = new LinkedBlockingQueue<>();

        @Override
        public SocketSession open(Handshake handshake, SocketConnection connection) {
            connection.send(
                    (handshake.path() + "|" + handshake.parameter("token").orElse("") + "|"
                                    + handshake.cookie("b").orElse(""))
                            .getBytes(UTF_8));
            if (handshake.header("Unescaped").isPresent()) {
                unescaped.add(
                        handshake.path() + " as " + handshake.parameter("user").orElse(""));
            }
            if (handshake.path().equals("refused")) {
                connection.close(4403, "é".repeat(100));
            }
            return new SocketSession() {
                @Override
                public int maxMessageBytes() {
                    return LIMIT;
                }

                @Override
                public void receive(byte[] message) {
                    connection.send(message);
                }

                @Override
                public void closed() {
                    if (handshake.path().equals("leaver")) {
                        leavers.release();
                    }
                }
            };
        }

        @Override
        public void tick() {
            ticks.release();
        }
    }

    private static final class Client implements WebSocket.Listener {
        final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        final ByteArrayOutputStream parts = new ByteArrayOutputStream();
        final WebSocket socket;

        Client(int port, String target, String origin) {
            socket = HTTP.newWebSocketBuilder()
                    .header("Origin", origin)
                    .header("Cookie", "a=1; b=2")
                    .buildAsync(URI.create("ws://127.0.0.1:" + port + target), this)
                    .join();
        }

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            parts.writeBytes(bytes);
            if (last) {
                heard.add(parts.toString(UTF_8));
                parts.reset();
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            heard.add("closed " + code);
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            heard.add(failure.toString());
        }

        void send(String part, boolean last) {
            socket.sendBinary(ByteBuffer.wrap(part.getBytes(UTF_8)), last).join();
        }

        String next() throws InterruptedException {
            return Objects.requireNonNull(heard.poll(2, TimeUnit.MINUTES), "nothing arrived");
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class AnyAdapter {
        final Echo echo = new Echo();
        int port;

        @Test
        void namesAreDecoded_andTheQueryIsNoPartOfThem() throws Exception {
            Client client = new Client(port, "/echo/team/%C3%9Cbersicht%201+2;x?token=a%26b+c", PAGE);
            assertEquals("team/Übersicht 1+2;x|a&b c|2", client.next());
            assertEquals("||2", new Client(port, "/echo", "http://localhost:5173").next());
        }

        @Test
        void whatBrowsersDoNotEscape_arrivesAsItIs() throws Exception {
            assertEquals("pages/[id].tsx as ", opened("/echo/pages/[id].tsx"));
            assertEquals("a|b^c as idp|{1}^[2]`\\", opened("/echo/a|b^c?user=idp|{1}^[2]`\\"));
            assertEquals("x as 100%", opened("/echo/x?user=100%"));
        }

        /** Sends the parts of an address one by one and as they are, and returns what the endpoint has got. */
        String opened(String... parts) throws IOException, InterruptedException {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setTcpNoDelay(true);
                socket.getOutputStream().write("GET ".getBytes(UTF_8));
                for (String part : parts) {
                    socket.getOutputStream().write(part.getBytes(UTF_8));
                }
                String rest =
                        " HTTP/1.1\r\nHost: localhost\r\nUnescaped: yes\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                                + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " + "B".repeat(21) + "A==\r\n\r\n";
                socket.getOutputStream().write(rest.getBytes(UTF_8));
                String status = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
                return status.contains(" 101") ? echo.unescaped.poll(2, TimeUnit.MINUTES) : status;
            }
        }

        @Test
        void messagesArriveWholeAndInOrder() throws Exception {
            Client client = new Client(port, "/echo/x", PAGE);
            client.next();
            String half = "ab".repeat(LIMIT / 4);
            client.send(half, false);
            client.send(half, true);
            for (int number = 0; number < 200; number++) {
                client.send("n" + number, true);
            }
            assertEquals(half + half, client.next());
            for (int number = 0; number < 200; number++) {
                assertEquals("n" + number, client.next());
            }
        }

        @Test
        void tooMuchAndTextCloseTheSocket() throws Exception {
            Client large = new Client(port, "/echo/x", PAGE);
            large.next();
            large.send("a".repeat(LIMIT), false);
            large.send("a", true);
            assertEquals("closed 1009", large.next());

            Client text = new Client(port, "/echo/x", PAGE);
            text.next();
            text.socket.sendText("hello", true).join();
            assertEquals("closed 1003", text.next());
        }

        @Test
        void aRefusalFollowsTheMessagesBeforeIt() throws Exception {
            Client client = new Client(port, "/echo/refused", PAGE);
            assertEquals("refused||2", client.next());
            assertEquals("closed 4403", client.next());
        }

        @Test
        void foreignPagesAndBrokenAddressesGetNoSocket() {
            assertEquals(403, status("/echo/x", "https://example.org"));
            assertEquals(400, status("/echo/x?token=%FF", PAGE));
            assertEquals(404, status("/echoes", PAGE));
        }

        @Test
        void theEndpointHearsOfLostSockets_andNeedsNoTimer() throws Exception {
            Client client = new Client(port, "/echo/leaver", PAGE);
            client.next();
            client.socket.abort();
            assertTrue(echo.leavers.tryAcquire(2, TimeUnit.MINUTES));
            assertTrue(echo.ticks.tryAcquire(2, 2, TimeUnit.MINUTES));
        }

        @Test
        void theFirstSubprotocolIsAnswered() {
            WebSocket socket = HTTP.newWebSocketBuilder()
                    .subprotocols("access_token", "abc")
                    .buildAsync(URI.create("ws://127.0.0.1:" + port + "/echo"), new WebSocket.Listener() {})
                    .join();
            assertEquals("access_token", socket.getSubprotocol());
            socket.abort();
        }

        /** Returns the status of a request for a socket with some headers, each a name and a value. */
        int statusWith(String... headers) {
            WebSocket.Builder builder = HTTP.newWebSocketBuilder();
            for (int index = 0; index < headers.length; index += 2) {
                builder.header(headers[index], headers[index + 1]);
            }
            try {
                builder.buildAsync(URI.create("ws://127.0.0.1:" + port + "/echo"), new WebSocket.Listener() {})
                        .join()
                        .abort();
                return 101;
            } catch (CompletionException refused) {
                return ((WebSocketHandshakeException) refused.getCause())
                        .getResponse()
                        .statusCode();
            }
        }

        private int status(String target, String origin) {
            CompletionException refused =
                    assertThrows(CompletionException.class, () -> new Client(port, target, origin));
            return ((WebSocketHandshakeException) refused.getCause())
                    .getResponse()
                    .statusCode();
        }
    }

    @Nested
    final class Embedded extends AnyAdapter {
        private SocketServer server;

        private SocketServer start(int on) {
            return SocketServer.builder()
                    .port(on)
                    .origins(PAGE)
                    .endpoint("/echo", echo)
                    .start();
        }

        @BeforeAll
        void start() {
            server = start(0);
            port = server.port();
        }

        @AfterAll
        void stop() {
            server.close();
        }

        @Test
        void tokenAndCookiesOf16KiBFitIntoTheHeaders() {
            String large = "x".repeat(16 << 10);
            assertEquals(101, statusWith("Authorization", "Bearer " + large, "Cookie", "a=" + large));
            assertEquals(431, statusWith("Cookie", "a=" + large.repeat(4)));
        }

        @Test
        void percentSignThatBeginsNoEscape_standsForItself() throws Exception {
            assertEquals("100% sure as 5%", opened("/echo/100%%20sure?user=5%"));
            assertEquals("a b%z% as ", opened("/echo/a%", "2", "0b%z", "%"));
            assertEquals(
                    "%".repeat(300) + " as " + "x".repeat(20_000),
                    opened("/echo/" + "%".repeat(300), "?user=" + "x".repeat(20_000)));
            assertEquals("x".repeat(10_000) + " as ", opened("/echo/" + "x".repeat(10_000)));
            assertEquals("HTTP/1.1 400 Bad Request", opened("/echo/" + "%".repeat(3_000)));
        }

        @Test
        void itRestartsAtOnceOnItsPort_andFailsLoudlyIfThatIsTaken() throws Exception {
            Client client = new Client(port, "/echo/x", PAGE);
            client.next();
            UncheckedIOException taken = assertThrows(UncheckedIOException.class, () -> start(port));
            assertTrue(taken.getMessage().startsWith("cannot listen on 127.0.0.1:" + port), taken.getMessage());

            server.close();
            server = start(port);
            assertEquals("closed 1001", client.next());
            assertEquals("a/b//100%||2", new Client(port, "/echo/a%2Fb//100%25", PAGE).next());
        }
    }

    @Nested
    final class InTomcat extends AnyAdapter {
        private final Tomcat tomcat = new Tomcat();

        @BeforeAll
        void start(@TempDir Path directory) throws Exception {
            tomcat.setSilent(true);
            tomcat.setBaseDir(directory.toString());
            tomcat.setPort(0);
            tomcat.getConnector().setProperty("address", "127.0.0.1");
            tomcat.getConnector().setProperty("relaxedPathChars", "[]|^");
            tomcat.getConnector().setProperty("relaxedQueryChars", "[]|^{}`\\");
            Context context = tomcat.addContext("", null);
            context.addServletContainerInitializer(new WsSci(), null);
            Tomcat.addServlet(context, "echo", new SocketServlet(echo, PAGE));
            context.addServletMapping("/echo/*", "echo");
            tomcat.start();
            port = tomcat.getConnector().getLocalPort();
        }

        @AfterAll
        void stop() throws Exception {
            tomcat.stop();
            tomcat.destroy();
        }

        @Test
        void theOwnPageConnectsThroughAProxyThatNamesItsHost() {
            String own = "https://own.example.com";
            assertEquals(101, statusWith("Origin", own, "X-Forwarded-Host", "own.example.com, inner"));
            assertEquals(403, statusWith("Origin", own));
            assertEquals(403, statusWith("Origin", "https://example.org", "X-Forwarded-Host", "own.example.com"));
        }
    }
}
