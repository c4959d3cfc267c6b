// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;

/** WebSockets to a server on this machine, which pass no message once they are switched off. */
final class SwitchedNetwork implements ClientNetwork {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private record Period(int port, CompletableFuture<Void> end) {}

    private final InstantSource clock;
    private volatile Period period = new Period(0, CompletableFuture.completedFuture(null));
    private volatile boolean hasDialed;

    SwitchedNetwork(InstantSource clock) {
        this.clock = clock;
    }

    void switchOn(int port) {
        hasDialed = false;
        period = new Period(port, new CompletableFuture<>());
    }

    void switchOff() {
        period.end.complete(null);
    }

    /** Returns whether the client has begun to connect since the network was switched on. */
    boolean hasDialed() {
        return hasDialed;
    }

    @Override
    public InstantSource clock() {
        return clock;
    }

    @Override
    public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
        Period present = period;
        if (present.end.isDone()) {
            return CompletableFuture.failedFuture(new IOException("there is no network"));
        }
        hasDialed = true;
        return ClientNetwork.webSocket(URI.create("ws://127.0.0.1:" + present.port + "/spaces"), HTTP)
                .connect(token, new Receiver(session, present))
                .thenApply(connection -> {
                    var _ = present.end.thenRun(() -> connection.close(1000, "offline"));
                    return connection;
                });
    }

    private record Receiver(SocketSession client, Period period) implements SocketSession {
        @Override
        public int maxMessageBytes() {
            return client.maxMessageBytes();
        }

        @Override
        public void receive(byte[] message) {
            if (!period.end.isDone()) {
                client.receive(message);
            }
        }

        @Override
        public void closed() {
            client.closed();
        }
    }
}
