// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** The floor: each writer has a socket, whose other end sends its bytes back. */
final class BareRoundTrips implements ConfirmedWrites {
    private static final int BYTES = 100;

    private final List<Socket> sockets = new ArrayList<>();

    BareRoundTrips() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (int writer = 0; writer < WRITERS; writer++) {
                Socket near = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket far = server.accept();
                near.setTcpNoDelay(true);
                far.setTcpNoDelay(true);
                sockets.add(near);
                new Thread(() -> echo(far), "echo-" + writer).start();
            }
        }
    }

    private static void echo(Socket socket) {
        try (socket) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(int writer) throws IOException {
        byte[] message = new byte[BYTES];
        Socket socket = sockets.get(writer);
        socket.getOutputStream().write(message);
        if (socket.getInputStream().readNBytes(message, 0, BYTES) < BYTES) {
            throw new IOException("a loopback socket was closed");
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
