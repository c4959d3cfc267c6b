// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;

/** The network of a device, which can be switched off. Thread-safe. */
final class NetworkSwitch implements ClientNetwork {

    private static final int NORMAL = 1000;

    private final ClientNetwork network;
    private boolean isOn = true;
    private Runnable cut = () -> {};

    NetworkSwitch(ClientNetwork network) {
        this.network = network;
    }

    synchronized boolean isOn() {
        return isOn;
    }

    synchronized void set(boolean on) {
        isOn = on;
        if (!on) {
            cut.run();
            cut = () -> {};
        }
    }

    @Override
    public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
        if (!isOn()) {
            return CompletableFuture.failedFuture(new IOException("the network is switched off"));
        }
        return network.connect(token, session).thenApply(connection -> opened(connection, session));
    }

    private synchronized SocketConnection opened(SocketConnection connection, SocketSession session) {
        cut = () -> {
            session.closed();
            connection.close(NORMAL, "");
        };
        set(isOn); // it may have been switched off while connecting
        return connection;
    }
}
