// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server with the default limits, in a process that ends if its small heap runs out. An honest client works during each flood. */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class HostileSocketsTest {

    private static final int SOCKETS = 16;
    private static final byte[] PART = new byte[64 << 10];
    private static final VersionDiff NOTHING = new VersionDiff(Map.of());

    private final HttpClient http = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Process server;
    private URI address;

    /** Prints its port, and serves until its input ends. */
    public static final class Server {

        private Server() {}

        public static void main(String[] arguments) throws IOException {
            Spaces spaces = Spaces.builder("server").store(new MemoryStore()).open();
            SpaceEndpoint endpoint = SpaceEndpoint.builder(
                            spaces, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                    .build();
            try (SocketServer sockets =
                    SocketServer.builder().endpoint("/", endpoint).start()) {
                System.out.println(sockets.port());
                System.in.readAllBytes();
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        address = URI.create(
                "ws://127.0.0.1:" + Integer.parseInt(server.inputReader().readLine()) + "/");
    }

    @AfterEach
    void stop() throws InterruptedException {
        threads.shutdownNow();
        server.destroyForcibly().waitFor();
    }

    @Test
    @Tag("long")
    void endlessAndOversizedInputOnManySocketsLeavesRoomForAnHonestClient() {
        byte[] large = Frames.encode(new Frame.Sync("own", null, false, NOTHING, new byte[15 << 20]));
        try (Spaces ann = client("ann")) {
            flood(ann, socket -> sendParts(socket, Integer.MAX_VALUE));
            flood(ann, socket -> sendParts(logIn(socket), Integer.MAX_VALUE));
            if (Scale.isFull()) {
                flood(ann, socket -> sendParts(logIn(socket), 100)); // and never the last one
                flood(ann, socket -> {
                    send(logIn(socket), new Frame.Sync("own", SignedVersion.NONE, false, NOTHING, new byte[0]));
                    socket.sendBinary(ByteBuffer.wrap(large), true).join();
                });
                flood(ann, socket -> watchManySpaces(logIn(socket)));
            }
            try (Spaces bob = client("bob")) {
                done(bob.space("list").sync().synced());
                assertEquals(
                        ann.space("list").counter("n").value(),
                        bob.space("list").counter("n").value());
            }
        }
    }

    private Spaces client(String user) {
        return Spaces.builder(user)
                .store(new MemoryStore())
                .server(address, () -> user)
                .open();
    }

    /* The sockets that the server has not closed stay open until the honest client has made a further change. */
    private void flood(Spaces honest, Consumer<WebSocket> attack) {
        List<WebSocket> sockets = new ArrayList<>();
        List<CompletableFuture<Void>> attacks = new ArrayList<>();
        for (int index = 0; index < SOCKETS; index++) {
            WebSocket socket = http.newWebSocketBuilder()
                    .buildAsync(address, new WebSocket.Listener() {})
                    .join();
            sockets.add(socket);
            attacks.add(CompletableFuture.runAsync(() -> untilClosed(() -> attack.accept(socket)), threads));
        }
        Space list = honest.space("list");
        done(list.sync().confirm(list.counter("n")::increment));
        attacks.forEach(this::done);
        done(list.sync().confirm(list.counter("n")::increment));
        sockets.forEach(WebSocket::abort);
    }

    private void done(CompletableFuture<?> future) {
        CompletableFuture.anyOf(future, server.onExit())
                .orTimeout(2, TimeUnit.MINUTES)
                .join();
        assertTrue(server.isAlive(), "the server has run out of memory");
    }

    private static void untilClosed(Runnable sending) {
        try {
            sending.run();
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof IOException)) {
                throw failure;
            }
        }
    }

    private static WebSocket logIn(WebSocket socket) {
        return send(socket, new Frame.Hello(Frame.VERSION, new DeviceKey(new byte[DeviceKey.BYTES]), "eve"));
    }

    private static WebSocket send(WebSocket socket, Frame frame) {
        return socket.sendBinary(ByteBuffer.wrap(Frames.encode(frame)), true).join();
    }

    private static void sendParts(WebSocket socket, int count) {
        for (int part = 0; part < count; part++) {
            socket.sendBinary(ByteBuffer.wrap(PART), false).join();
        }
    }

    /* as many long names as a connection may have */
    private static void watchManySpaces(WebSocket socket) {
        String prefix = System.identityHashCode(socket) + "x".repeat(170);
        for (int first = 0; first < 20_000; first += Frame.MAX_NAMES) {
            List<String> names = IntStream.range(first, first + Frame.MAX_NAMES)
                    .mapToObj(index -> index + prefix)
                    .toList();
            send(socket, new Frame.Watch(names, Collections.nCopies(Frame.MAX_NAMES / Frame.GROUP, 0L)));
        }
    }
}
