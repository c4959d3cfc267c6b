// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;

/** Sockets for the driver of PostgreSQL that receive nothing more from some text on, as if the host had vanished between two packets. */
public final class CuttingSockets extends SocketFactory {
    static final String CUT = "the line is cut here";

    static final AtomicInteger CUTS = new AtomicInteger();

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return new Cutting(super.getInputStream());
            }
        };
    }

    private static final class Cutting extends FilterInputStream {
        private boolean isCut;

        Cutting(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = in.read(bytes, offset, length);
            while (isCut && count >= 0) {
                count = in.read(bytes, offset, length);
            }
            int cut = new String(bytes, offset, Math.max(0, count), StandardCharsets.ISO_8859_1).indexOf(CUT);
            if (cut < 0) {
                return count;
            }
            isCut = true;
            CUTS.incrementAndGet();
            return cut + 1;
        }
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
