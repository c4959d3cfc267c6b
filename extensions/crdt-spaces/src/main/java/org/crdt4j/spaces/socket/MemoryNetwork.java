// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.spaces.threads.SerialQueue;
import org.jspecify.annotations.Nullable;

/** The network of one client in a test. It leads to an endpoint in this process, and can be cut. Thread-safe. */
@InternalApi
public class MemoryNetwork implements ClientNetwork {

    private final Executor threads;
    private volatile SocketEndpoint endpoint;
    private volatile boolean isCut;

    /* The monitor guards these. */
    private @Nullable Line line;
    private int connections;

    /**
     * Creates a network that is not cut.
     *
     * @param threads delivers the messages; it needs a thread for each connection whose receiver blocks
     */
    public MemoryNetwork(SocketEndpoint endpoint, Executor threads) {
        this.endpoint = endpoint;
        this.threads = threads;
    }

    /** Ends the connection, drops the messages that are on their way, and refuses new connections. */
    public synchronized void cut() {
        isCut = true;
        if (line != null) {
            line.isBroken = true;
            line.close();
        }
    }

    /** {@return whether new connections are refused} */
    public boolean isCut() {
        return isCut;
    }

    /** Accepts new connections again. */
    public void mend() {
        isCut = false;
    }

    /** Sets the endpoint of later connections. */
    public void leadTo(SocketEndpoint other) {
        endpoint = other;
    }

    /** {@return how many connections have been opened} */
    public synchronized int connectionCount() {
        return connections;
    }

    /**
     * Decides whether a message is delivered. By default all are.
     *
     * @param isUp whether it goes from the client to the server
     */
    protected boolean delivers(boolean isUp, byte[] message) {
        return true;
    }

    @Override
    public synchronized CompletableFuture<SocketConnection> connect(String token, SocketSession client) {
        if (isCut) {
            CompletableFuture<SocketConnection> failed = new CompletableFuture<>();
            failed.completeExceptionally(new IOException("the network is switched off"));
            return failed;
        }
        connections++;
        Line opened = new Line(client);
        line = opened;
        Handshake handshake = Handshake.of("/", Map.of("Authorization", "Bearer " + token), null);
        opened.server.complete(endpoint.open(handshake, opened.toward(false)));
        return CompletableFuture.completedFuture(opened.toward(true));
    }

    /** One connection. Its queue delivers the messages of both directions. */
    private final class Line {

        final SocketSession client;

        /* A closed endpoint closes the connection before it has returned the session. */
        final CompletableFuture<SocketSession> server = new CompletableFuture<>();

        volatile boolean isBroken;
        private final Executor queue = SerialQueue.on(threads, this::end);
        private boolean isClosed;

        Line(SocketSession client) {
            this.client = client;
        }

        void close() {
            queue.execute(this::end);
        }

        /* It also follows a delivery that an Error has ended, since no later message may pass a lost one. */
        private void end() {
            if (!isClosed) {
                isClosed = true;
                try {
                    server.join().closed();
                } finally {
                    client.closed();
                }
            }
        }

        private void pass(boolean isUp, byte[] message) {
            if (!isClosed && !isBroken && delivers(isUp, message)) {
                (isUp ? server.join() : client).receive(message);
            }
        }

        SocketConnection toward(boolean isUp) {
            return new SocketConnection() {
                @Override
                public void send(byte[] message) {
                    queue.execute(() -> pass(isUp, message));
                }

                @Override
                public long queuedBytes() {
                    return 0;
                }

                @Override
                public void close(int code, String reason) {
                    Line.this.close();
                }
            };
        }
    }
}
