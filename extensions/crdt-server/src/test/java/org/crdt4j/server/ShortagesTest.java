// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.threads.ThreadStarts;
import org.crdt4j.testing.Await;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.SelectorManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server goes on listening after a thread of Jetty has ended. */
@Tag("slow")
@Timeout(300)
final class ShortagesTest {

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

            try (var unused = ThreadStarts.refuse(name -> name.startsWith("crdt4j-server"))) {
                before.getSelector().close();
                server.watchdog().check();
            }

            assertRestarts(before);
            awaitEnd(open);
        }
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
        try (Socket stalled = openDocument("stalled");
                Socket silent = openDocument("silent")) {
            SelectionKey key = keyOf(stalled);
            Await.until("Jetty waits for a frame", () -> key.interestOps() == SelectionKey.OP_READ);

            key.interestOps(0);

            Await.until("the editor is gone", () -> {
                server.watchdog().check();
                return editors.sessions("stalled") == 0;
            });
            awaitEnd(stalled);
            assertTrue(keyOf(silent).isValid());
            assertEquals(1, editors.sessions("silent"));
        }
    }

    /* Asks for a document as y-websocket does. */
    private Socket openDocument(String name) throws IOException {
        Socket socket = connect();
        String request =
                "GET /" + name + " HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                        + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: c2l4dGVlbiBieXRlcyBvaw==\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertEquals('H', socket.getInputStream().read());
        byte[] maskedStateVector = {(byte) 0x82, (byte) 0x84, 0, 0, 0, 0, 0, 0, 1, 0};
        socket.getOutputStream().write(maskedStateVector);
        Await.until("the document is open", () -> editors.sessions(name) == 1);
        return socket;
    }

    private SelectionKey keyOf(Socket client) {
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
