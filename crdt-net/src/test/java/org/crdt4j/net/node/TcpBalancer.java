// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.PeerAddress;

/** A TCP proxy on loopback that chooses a target for each connection. Each client gets a port, since all have the same source address. */
final class TcpBalancer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final List<ServerSocket> ports = new ArrayList<>();

    /** Opens a port, and returns its address as a seed. */
    String listen(Supplier<PeerAddress> targets) throws IOException {
        ServerSocket port = new ServerSocket(0, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        ports.add(port);
        spawn(() -> {
            while (!port.isClosed()) {
                Socket client = port.accept();
                spawn(() -> forward(client, targets.get()));
            }
        });
        return HOST + ":" + port.getLocalPort();
    }

    private static void forward(Socket client, PeerAddress target) throws IOException {
        try (client;
                Socket server = new Socket(target.host(), target.port())) {
            spawn(() -> {
                client.getInputStream().transferTo(server.getOutputStream());
                server.shutdownOutput();
            });
            server.getInputStream().transferTo(client.getOutputStream());
        }
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void spawn(Task task) {
        Threads.platform("balancer-")
                .newThread(() -> {
                    try {
                        task.run();
                    } catch (IOException closed) {
                        // A task ends when one of its sockets is closed.
                    }
                })
                .start();
    }

    /** Closes the ports. The connections end with their nodes. */
    @Override
    public void close() throws IOException {
        for (ServerSocket port : ports) {
            port.close();
        }
    }
}
