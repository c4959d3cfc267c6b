// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;

/** Sockets for the driver of PostgreSQL that block in a large request. Like those with TLS, they cannot be closed meanwhile. */
public final class StallingSockets extends SocketFactory {
    static final int STALLS_AFTER_BYTES = 100_000;

    /** Lets the blocked writes fail. */
    static final CompletableFuture<Void> RESUME = new CompletableFuture<>();

    @Override
    public Socket createSocket() {
        return new Socket() {
            private long written;

            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        if (stallsAfter(length)) {
                            throw new IOException("the connection was reset");
                        }
                        out.write(bytes, offset, length);
                    }
                };
            }

            @Override
            public synchronized void close() throws IOException {
                super.close();
            }

            private synchronized boolean stallsAfter(int length) {
                written += length;
                if (written > STALLS_AFTER_BYTES) {
                    RESUME.join();
                }
                return written > STALLS_AFTER_BYTES;
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }
}
