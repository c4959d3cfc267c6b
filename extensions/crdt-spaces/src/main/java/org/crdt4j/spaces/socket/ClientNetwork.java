// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.platform.VirtualMachine;
import org.crdt4j.threads.Workers;

/** How a client reaches its server, and its time. Implement it for another WebSocket library, or for a test. Thread-safe. */
public interface ClientNetwork {

    /**
     * Returns the WebSocket client of the JDK.
     *
     * @param server an address such as {@code wss://example.com/spaces}
     * @throws IllegalArgumentException unless it begins with {@code ws://} or {@code wss://} and has a host
     * @throws UnsupportedOperationException on Android, which lacks that client
     */
    static ClientNetwork webSocket(URI server) {
        if (VirtualMachine.isAndroid()) {
            throw new UnsupportedOperationException(
                    "Android has no java.net.http: call server(network, tokens) with an OkHttpNetwork of crdt-android");
        }
        return new JdkNetwork(server, null);
    }

    /** Like {@link #webSocket(URI)}, with an HTTP client that has your certificates or proxy. A lack of heap can end the thread of an HTTP client of the JDK. The other form then creates a new one, but with this form the device stays offline until you open its spaces with another client. */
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

    /** {@return the time of the device, in milliseconds since 1970} It may be wrong. The default is {@link #clock} on a JVM, and the system's time on Android. */
    default long currentTimeMillis() {
        return VirtualMachine.isAndroid() ? System.currentTimeMillis() : clock().millis();
    }

    /** {@return the clock of the device} It may be wrong. On Android it is not used: override {@link #currentTimeMillis} there. */
    default InstantSource clock() {
        return InstantSource.system();
    }

    /** Runs a short task after a delay, on any thread. The client has no other timer. By default, a task that lacks heap is run again. */
    default void schedule(Duration delay, Runnable task) {
        Workers.shared().after("a delayed step of a client", delay, task);
    }
}
