// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import okhttp3.OkHttpClient;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.HandshakeRefusedException;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** OkHttp and a real server on the loopback address. */
final class OkHttpNetworkTest {

    private static final class Session implements SocketSession {
        final List<Integer> sizes = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        final CompletableFuture<Void> reading = new CompletableFuture<>();
        final AtomicInteger calls = new AtomicInteger();
        volatile boolean lacksHeapOnce;
        private final int limit;

        Session(int limit) {
            this.limit = limit;
        }

        @Override
        public int maxMessageBytes() {
            return limit;
        }

        @Override
        public void receive(byte[] message) {
            if (calls.incrementAndGet() == 1 && lacksHeapOnce) {
                throw new OutOfMemoryError("Java heap space");
            }
            done(reading);
            sizes.add(message.length);
        }

        @Override
        public void closed() {
            closed.complete(null);
        }
    }

    private final Session atServer = new Session(16 << 20);
    private final Session atClient = new Session(100);
    private final CompletableFuture<SocketConnection> toClient = new CompletableFuture<>();

    private SocketServer plainServer() {
        return serve((handshake, connection) -> {
            toClient.complete(connection);
            return atServer;
        });
    }

    private static SocketServer serve(SocketEndpoint endpoint) {
        return SocketServer.builder().port(0).endpoint("/spaces", endpoint).start();
    }

    private static OkHttpNetwork network(int port) {
        return OkHttpNetwork.to(URI.create("ws://127.0.0.1:" + port + "/spaces"));
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    @Tag("slow")
    void moreThanOkHttpQueues_arrivesInOrder() {
        try (SocketServer server = plainServer()) {
            SocketConnection connection = done(network(server.port()).connect("ann", atClient));
            List<Integer> sizes = List.of(9 << 20, (9 << 20) + 1, 1, (9 << 20) + 2, 2);
            sizes.stream().map(OkHttpNetworkTest::noise).toList().forEach(connection::send);
            atServer.reading.complete(null);
            until(() -> atServer.sizes.size() == sizes.size() || atClient.closed.isDone());
            assertEquals(sizes, atServer.sizes);
            connection.close(1000, "");
            done(atServer.closed);
            done(atClient.closed);
        }
    }

    @Test
    @Tag("slow")
    void afterAMessageWithoutHeap_noLaterOnePasses_andTheConnectionEnds() {
        atClient.lacksHeapOnce = true;
        atClient.reading.complete(null);
        try (SocketServer server = plainServer()) {
            done(network(server.port()).connect("ann", atClient));
            done(toClient).send(new byte[1]);
            done(toClient).send(new byte[2]);
            done(atClient.closed);
            done(atServer.closed);
            assertEquals(1, atClient.calls.get());
        }
    }

    @Test
    @Tag("slow")
    void uploadThatBlocksForLongerThanOkHttpsTimeouts_arrives() {
        OkHttpClient impatient = new OkHttpClient.Builder()
                .writeTimeout(Duration.ofMillis(1))
                .pingInterval(Duration.ofMillis(1))
                .build();
        try (SocketServer server = plainServer()) {
            URI address = URI.create("ws://127.0.0.1:" + server.port() + "/spaces");
            SocketConnection connection =
                    done(OkHttpNetwork.to(address, impatient).connect("ann", atClient));
            List<Integer> sizes = List.of(1, 15 << 20, 15 << 20);
            sizes.forEach(size -> connection.send(noise(size))); // the server reads nothing meanwhile
            atServer.reading.complete(null);
            until(() -> atServer.sizes.size() == sizes.size() || atClient.closed.isDone());
            assertEquals(sizes, atServer.sizes);
            connection.close(1000, "");
        }
    }

    @Test
    void messageAboveTheLimit_endsTheConnection() {
        try (SocketServer server = plainServer()) {
            atClient.reading.complete(null);
            var unused = done(network(server.port()).connect("ann", atClient));
            List.of(100, 101, 1).forEach(size -> done(toClient).send(new byte[size]));
            done(atClient.closed);
            assertEquals(List.of(100), atClient.sizes);
            done(atServer.closed);
        }
    }

    @Test
    void serverThatStops_endsTheSession() {
        try (SocketServer server = plainServer()) {
            var unused = done(network(server.port()).connect("a token with\nother characters", atClient));
        }
        done(atClient.closed);
    }

    @Test
    void httpError_hasItsStatus_andNoRedirectIsFollowed() throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", exchange -> {
            String header = exchange.getRequestHeaders().getFirst("Authorization");
            requests.add(exchange.getRequestURI() + " " + header);
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(Integer.parseInt(header.substring("Bearer ".length())), -1);
            exchange.close();
        });
        server.start();
        try {
            for (int status : List.of(401, 302)) {
                var attempt = network(server.getAddress().getPort()).connect(String.valueOf(status), atClient);
                Throwable failure = done(attempt.handle((connection, thrown) -> thrown));
                assertEquals(
                        status,
                        assertInstanceOf(HandshakeRefusedException.class, failure)
                                .status());
            }
            assertEquals(List.of("/spaces Bearer 401", "/spaces Bearer 302"), requests);
        } finally {
            server.stop(0);
        }
    }

    @Test
    @Tag("slow")
    void uploadAboveOkHttpsLimit_isDivided_althoughTheServerTakesIt() {
        MemoryStore file = new MemoryStore();
        CompletableFuture<String> token = new CompletableFuture<>();
        try (Spaces spaces = Spaces.builder("server").store(new MemoryStore()).open();
                SpaceEndpoint endpoint = SpaceEndpoint.builder(
                                spaces, (name, handshake) -> Optional.of(name), (user, space) -> Access.WRITE)
                        .maxMessageBytes(64 << 20)
                        .bytesPerSecond(1 << 30)
                        .build();
                SocketServer server = serve(endpoint);
                Spaces phone = Spaces.builder("phone")
                        .store(file)
                        .server(network(server.port()), () -> done(token))
                        .open()) {
            Space photos = phone.space("photos");
            done(photos.confirm(() -> {
                for (int index = 0; index < 18; index++) {
                    photos.<byte[]>register("photo/" + index).assign(noise(1_000_000 + index));
                }
            }));
            token.complete("ann");
            done(photos.sync().synced());
            assertEquals(18, spaces.space("photos").names("photo/", "", 99).size());
        }
    }

    @Test
    void handshake_hasALimit_althoughTheHttpClientHasNone() {
        CompletableFuture<Duration> limit = new CompletableFuture<>();
        OkHttpClient patient = new OkHttpClient.Builder()
                .readTimeout(Duration.ZERO)
                .addInterceptor(chain -> {
                    limit.complete(Duration.ofNanos(chain.call().timeout().timeoutNanos()));
                    return chain.proceed(chain.request());
                })
                .build();
        try (SocketServer server = plainServer()) {
            URI address = URI.create("ws://127.0.0.1:" + server.port() + "/spaces");
            done(OkHttpNetwork.to(address, patient).connect("ann", atClient)).close(1000, "");
        }
        assertEquals(Duration.ofSeconds(75), done(limit));
    }

    @Test
    void handshakeWithoutAnAnswer_endsAtTheCallTimeout_andLeavesTheDispatcher() throws IOException {
        OkHttpClient http = new OkHttpClient.Builder()
                .readTimeout(Duration.ZERO)
                .callTimeout(Duration.ofMillis(100))
                .build();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            URI address = URI.create("ws://127.0.0.1:" + silent.getLocalPort() + "/spaces");
            var attempt = OkHttpNetwork.to(address, http).connect("ann", atClient);
            assertInstanceOf(InterruptedIOException.class, done(attempt.handle((connection, thrown) -> thrown)));
            until(() -> http.dispatcher().runningCallsCount() == 0);
        }
    }

    @Test
    void badAddress_isRefused() {
        for (String address :
                List.of("https://127.0.0.1/", "ws:///spaces", "ws://127.0.0.1/#a", "ws://127.0.0.1:99999", "x")) {
            String message = assertThrows(IllegalArgumentException.class, () -> OkHttpNetwork.to(URI.create(address)))
                    .getMessage();
            assertTrue(message.contains("looks like"), message);
        }
    }
}
