// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;

/** Counts the bytes of a client's messages, without the framing of WebSockets. */
final class CountingNetwork implements ClientNetwork {

    final AtomicLong up = new AtomicLong();
    final AtomicLong down = new AtomicLong();
    private final ClientNetwork network;

    CountingNetwork(ClientNetwork network) {
        this.network = network;
    }

    @Override
    public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
        return network.connect(token, new Down(session, down)).thenApply(connection -> new Up(connection, up));
    }

    private record Down(SocketSession session, AtomicLong bytes) implements SocketSession {

        @Override
        public int maxMessageBytes() {
            return session.maxMessageBytes();
        }

        @Override
        public void receive(byte[] message) {
            bytes.addAndGet(message.length);
            session.receive(message);
        }

        @Override
        public void closed() {
            session.closed();
        }
    }

    private record Up(SocketConnection connection, AtomicLong bytes) implements SocketConnection {

        @Override
        public void send(byte[] message) {
            bytes.addAndGet(message.length);
            connection.send(message);
        }

        @Override
        public long queuedBytes() {
            return connection.queuedBytes();
        }

        @Override
        public void close(int code, String reason) {
            connection.close(code, reason);
        }
    }
}
