// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

/** The address of a database whose host can go silent. Unlike a process that ends, such a host never closes its connections. */
final class Address implements AutoCloseable {

    /** A host stays silent for good. */
    private static final class Host {
        final URI uri;
        volatile boolean isSilent;

        Host(String address) {
            uri = URI.create("//" + address);
        }
    }

    private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile Host host;

    Address(String target) throws IOException {
        host = new Host(target);
        inBackground(this::acceptAll);
    }

    /** Lets the open connections and the new ones go unanswered. */
    void silence() {
        host.isSilent = true;
    }

    /** Sends new connections to a host that answers. */
    void leadTo(String target) {
        host = new Host(target);
    }

    private Void acceptAll() throws IOException {
        while (true) {
            Socket near = server.accept();
            sockets.add(near);
            Host present = host;
            if (!present.isSilent) {
                inBackground(() -> connect(near, present));
            }
        }
    }

    private Void connect(Socket near, Host to) throws IOException {
        Socket far = new Socket(to.uri.getHost(), to.uri.getPort());
        sockets.add(far);
        inBackground(() -> copy(far, near, to));
        return copy(near, far, to);
    }

    private static Void copy(Socket from, Socket to, Host host) throws IOException {
        try {
            to.setTcpNoDelay(true);
            byte[] bytes = new byte[8_192];
            for (int count; (count = from.getInputStream().read(bytes)) > 0 && !host.isSilent; ) {
                to.getOutputStream().write(bytes, 0, count);
            }
            return null;
        } finally {
            if (!host.isSilent) {
                to.close();
            }
        }
    }

    /* The work ends with an exception when its socket is closed. */
    private static void inBackground(Callable<Void> work) {
        Thread thread = new Thread(new FutureTask<>(work));
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public String toString() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
