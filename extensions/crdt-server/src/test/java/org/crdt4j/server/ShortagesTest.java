// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.threads.ThreadStarts;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server goes on listening after a thread of Jetty has ended. */
@Tag("slow")
@Timeout(300)
@SuppressWarnings("try") // a refusal of threads is only closed
final class ShortagesTest {

    private static final byte[] MASKED_PING = {(byte) 0x89, (byte) 0x80, 0, 0, 0, 0};
    private static final int PONG = 0x8A;

    private final Replica replica = Replica.builder("dublin").open();
    private final YEditors editors =
            YEditors.builder(replica).access(request -> YGrant.write("ann")).build();
    private final SocketServer server =
            SocketServer.builder().endpoint("/", editors).start();
    private final int port = server.port();

    @AfterEach
    void close() {
        server.close();
        editors.close();
        replica.close();
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    private static boolean isAnswered(Socket socket) throws IOException {
        socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        String status = new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
        return status.equals("HTTP/1.1 200");
    }

    private boolean listens() {
        try (Socket socket = connect()) {
            return isAnswered(socket);
        } catch (IOException duringTheRestart) {
            return false;
        }
    }

    private static void awaitEnd(Socket socket) {
        try {
            socket.getInputStream().readAllBytes();
        } catch (IOException reset) {
            // That is an end too.
        }
    }

    private ProbedSelector selector() {
        return server.connector().selectors().iterator().next();
    }

    private void assertRestarts(ProbedSelector before) {
        Await.until(
                "there is a new selector",
                () -> server.connector().isStarted()
                        && !server.connector().selectors().contains(before));
        Await.until("the server listens", this::listens);
        assertEquals(port, server.port());
        assertEquals(Optional.empty(), server.threadFailure());
    }

    @Test
    void selectorThatJettyHasGivenUp_isReplaced_alsoAfterALackOfThreads_andItsSocketsAreClosed() throws IOException {
        try (Socket open = connect()) {
            assertTrue(isAnswered(open));
            ProbedSelector before = selector();

            try (var _ = ThreadStarts.refuse(name -> name.startsWith("crdt4j-server"))) {
                before.getSelector().close();
                server.watchdog().check();
            }

            assertRestarts(before);
            awaitEnd(open);
        }
    }

    /* Ends a selector, and keeps the port in use for some attempts to listen again. */
    private void restartBesideAnotherListener(int attempts) throws IOException {
        CompletableFuture<Void> hasStarted = new CompletableFuture<>();
        server.connector().addEventListener(new LifeCycle.Listener() {
            private ServerSocket other;
            private int failures;

            @Override
            public synchronized void lifeCycleStarting(LifeCycle connector) {
                Await.until("the port is taken", () -> other != null || takesPort());
            }

            private boolean takesPort() {
                try {
                    other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                    return true;
                } catch (IOException notFreeYet) {
                    return false;
                }
            }

            @Override
            public synchronized void lifeCycleFailure(LifeCycle connector, Throwable cause) {
                if (++failures == attempts) {
                    IO.close(other);
                }
            }

            @Override
            public void lifeCycleStarted(LifeCycle connector) {
                hasStarted.complete(null);
            }
        });
        selector().getSelector().close();
        server.watchdog().check();
        hasStarted.join();
        Await.until("the server listens", this::listens);
    }

    @Test
    void portThatIsInUseForAMoment_isNotReported() throws IOException {
        restartBesideAnotherListener(1);

        assertEquals(Optional.empty(), server.threadFailure());
    }

    @Test
    @Tag("long")
    void portThatStaysInUse_isReported_andTakenWhenItIsFree() throws IOException {
        restartBesideAnotherListener(Watchdog.QUIET_ATTEMPTS + 1);

        assertTrue(server.threadFailure().orElseThrow().contains("Failed to bind"));
    }

    @Test
    void selectorWhoseLoopHasStopped_isReplaced_andTheSocketsThatWaitForItAreClosed() throws IOException {
        ProbedSelector before = selector();
        CompletableFuture<Void> hasStopped = new CompletableFuture<>();
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> isAccepted = new CompletableFuture<>();
        server.connector().getSelectorManager().addEventListener(new SelectorManager.AcceptListener() {
            @Override
            public void onAccepting(SelectableChannel channel) {
                isAccepted.complete(null);
            }
        });
        before.submit(selector -> {
            hasStopped.complete(null);
            end.join();
        });
        hasStopped.join();
        try (Socket waiting = connect()) {
            isAccepted.join();

            for (int round = 0; round <= Watchdog.SILENT_ROUNDS; round++) {
                server.watchdog().check();
            }

            assertRestarts(before);

            awaitEnd(waiting);
        } finally {
            end.complete(null);
        }
    }

    @Test
    void socketThatJettyNoLongerReads_isClosed_whileASilentOneStays() throws IOException {
        try (Socket stalled = upgrade(connect());
                Socket silent = upgrade(connect())) {
            SelectionKey key = awaitReading(server, stalled);
            SelectionKey other = awaitReading(server, silent);

            key.interestOps(0);

            takeRounds(server);
            assertFalse(key.channel().isOpen());
            awaitEnd(stalled);
            assertTrue(other.isValid());
        }
    }

    @Test
    @Tag("long")
    void withTls_aSilentSocketStays_aStalledOneIsClosed_andARestartKeepsTheCertificate(@TempDir Path folder)
            throws Exception {
        SSLContext tls = TlsTest.selfSigned(folder.resolve("keys.p12"));
        SocketFactory sockets = tls.getSocketFactory();
        try (SocketServer secure =
                        SocketServer.builder().endpoint("/", editors).tls(tls).start();
                Socket client = upgrade(sockets.createSocket("127.0.0.1", secure.port()))) {
            SelectionKey key = awaitReading(secure, client);
            takeRounds(secure);
            assertTrue(key.isValid());

            key.interestOps(0);
            takeRounds(secure);
            assertFalse(key.channel().isOpen());

            secure.watchdog().close();
            int securePort = secure.port();
            Await.until("the port is free again", () -> restarts(secure, securePort));
            try (Socket later = sockets.createSocket("127.0.0.1", secure.port())) {
                assertTrue(isAnswered(later));
            }
        }
    }

    private static boolean restarts(SocketServer server, int port) {
        try {
            server.connector().restartOn(port);
            return true;
        } catch (IOException notFreeYet) {
            return false;
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    private static void takeRounds(SocketServer server) {
        for (int round = 0; round <= StalledSockets.ROUNDS; round++) {
            server.watchdog().checkSockets();
        }
    }

    /* The answer to a ping shows that the upgrade is over. */
    private static Socket upgrade(Socket socket) throws IOException {
        String request = String.join(
                "\r\n",
                "GET /notes HTTP/1.1",
                "Host: localhost",
                "Connection: Upgrade",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: c2l4dGVlbiBieXRlcyBvaw==",
                "\r\n");
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertEquals('H', socket.getInputStream().read());
        socket.getOutputStream().write(MASKED_PING);
        for (int next = 0; next != PONG; next = socket.getInputStream().read()) {
            assertTrue(next >= 0, "the socket was closed");
        }
        return socket;
    }

    private static SelectionKey awaitReading(SocketServer server, Socket client) {
        SelectionKey key = keyOf(server, client);
        Await.until("Jetty waits for a frame", () -> key.interestOps() == SelectionKey.OP_READ);
        return key;
    }

    private static SelectionKey keyOf(SocketServer server, Socket client) {
        EndPoint socket = server.connector().getConnectedEndPoints().stream()
                .filter(each -> client.getLocalSocketAddress().equals(each.getRemoteSocketAddress()))
                .findFirst()
                .orElseThrow();
        return server.connector().selectors().stream()
                .map(each -> ((SelectableChannel) socket.getTransport()).keyFor(each.getSelector()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void acceptorThatHasEnded_isReplaced() {
        AtomicReference<Thread> acceptor = new AtomicReference<>();
        server.connector().getSelectorManager().addEventListener(new SelectorManager.AcceptListener() {
            @Override
            public void onAccepting(SelectableChannel channel) {
                acceptor.compareAndSet(null, Thread.currentThread());
            }
        });
        assertTrue(listens());
        ProbedSelector before = selector();

        acceptor.get().interrupt();
        Await.until(
                "the port is closed",
                () -> !server.connector().isOpen()
                        || !server.connector().selectors().contains(before));
        server.watchdog().check();

        assertRestarts(before);
    }

    @Test
    void acceptor_goesOnAfterAnError_whichIsReportedUnlessItIsAShortage() {
        assertTrue(server.connector().handleAcceptFailure(new OutOfMemoryError("injected")));
        assertFalse(server.threadFailure().isPresent());

        assertTrue(server.connector().handleAcceptFailure(new NoClassDefFoundError("Broken")));
        assertTrue(server.threadFailure().orElseThrow().contains("NoClassDefFoundError: Broken"));
        assertTrue(listens());
    }
}
