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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The address of a database whose link can be slow, and whose host can go silent. Unlike a process that ends, such a host never closes its connections. */
final class Address implements AutoCloseable {

    /** A host stays silent for good. */
    private static final class Host {
        final URI uri;
        volatile boolean isSilent;

        Host(String address) {
            uri = URI.create("//" + address);
        }
    }

    /* The system's own buffers would take many megabytes at once, which a slow link does not. */
    private static final int BUFFER_BYTES = 64 << 10;

    private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final long nanosPerByte;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile Host host;

    Address(String target) throws IOException {
        this(target, Long.MAX_VALUE);
    }

    /** Creates an address at which each connection carries so many bytes a second in each direction. */
    Address(String target, long bytesPerSecond) throws IOException {
        nanosPerByte = TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
        if (nanosPerByte > 0) {
            server.setReceiveBufferSize(BUFFER_BYTES);
        }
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

    private Void copy(Socket from, Socket to, Host host) throws IOException {
        try {
            to.setTcpNoDelay(true);
            byte[] bytes = new byte[8_192];
            long due = System.nanoTime();
            for (int count; (count = from.getInputStream().read(bytes)) > 0 && !host.isSilent; ) {
                due = Math.max(due, System.nanoTime() - BUFFER_BYTES * nanosPerByte) + count * nanosPerByte;
                LockSupport.parkNanos(due - System.nanoTime());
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
