// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.socket.link.QueuedSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class StoppingTest {

    private final CompletableFuture<Void> asked = new CompletableFuture<>();
    private final CompletableFuture<Access> answer = new CompletableFuture<>();
    private final CompletableFuture<SocketSession> session = new CompletableFuture<>();
    private final AtomicInteger questions = new AtomicInteger();

    private Access access(String user, String space) {
        questions.incrementAndGet();
        asked.complete(null);
        return answer.join();
    }

    @Test
    void aServerThatStopsNeitherWaitsForTheAccessRuleNorAsksItAgain() throws Exception {
        try (Spaces spaces = Spaces.builder("server").store(new MemoryStore()).open();
                SpaceEndpoint endpoint = SpaceEndpoint.builder(
                                spaces, (token, handshake) -> Optional.of(token), this::access)
                        .build()) {
            SocketServer server = SocketServer.builder()
                    .endpoint("/", (handshake, connection) -> {
                        SocketSession opened = endpoint.open(handshake, connection);
                        session.complete(opened);
                        return opened;
                    })
                    .start();
            try (Spaces device = Spaces.builder("ann")
                    .store(new MemoryStore())
                    .server(URI.create("ws://127.0.0.1:" + server.port() + "/"), () -> "ann")
                    .open()) {
                for (int space = 0; space < 5; space++) {
                    device.space("s" + space).counter("n").increment();
                }
                asked.get(2, TimeUnit.MINUTES);
            } finally {
                server.close();
            }
            try {
                assertTrue(
                        ((QueuedSession) session.join()).enqueueClose().isDone(),
                        "the server had to wait for the session");
            } finally {
                answer.complete(Access.WRITE);
            }
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
            while (endpoint.connections() > 0) {
                assertTrue(System.nanoTime() - deadline < 0, "the session has not ended");
                LockSupport.parkNanos(100_000);
            }
            assertEquals(1, questions.get());
        }
    }
}
