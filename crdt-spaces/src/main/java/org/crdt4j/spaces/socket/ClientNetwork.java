// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** How a client reaches its server, and its time. Implement it for another WebSocket library, or for a test. Thread-safe. */
public interface ClientNetwork {

    /**
     * Returns the WebSocket client of the JDK.
     *
     * @param server an address such as {@code wss://example.com/spaces}
     * @throws IllegalArgumentException unless it begins with {@code ws://} or {@code wss://} and has a host
     */
    static ClientNetwork webSocket(URI server) {
        return new JdkNetwork(server, null);
    }

    /** Like {@link #webSocket(URI)}, with an HTTP client that has your certificates or proxy. */
    static ClientNetwork webSocket(URI server, HttpClient http) {
        return new JdkNetwork(server, Objects.requireNonNull(http, "http"));
    }

    /**
     * Opens a connection, which passes messages in order and without loss until it closes. It must not block.
     *
     * @param token for an {@code Authorization} header; the client also sends it in its first message
     * @param session gets the messages of the server, and hears of the end
     * @return a future that fails if the server cannot be reached, and with a {@link HandshakeRefusedException} if it answers with an HTTP error
     */
    CompletableFuture<SocketConnection> connect(String token, SocketSession session);

    /** {@return the size of the largest message that a connection can send} The client keeps to it even if the server takes larger ones. */
    default int maxMessageBytes() {
        return Integer.MAX_VALUE;
    }

    /** {@return the clock of the device} It may be wrong. */
    default InstantSource clock() {
        return InstantSource.system();
    }

    /** Runs a short task after a delay, on any thread. The client has no other timer. */
    default void schedule(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(task);
    }
}
