// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;

/** Tells a test of each call of a transport before it is made, by the name of the method, so that the test can let it throw an error. */
record ShortageTransport(Transport inner, Consumer<String> before) implements Transport {

    @Override
    public void check(PeerAddress address) {
        inner.check(address);
    }

    @Override
    public Endpoint bind(PeerAddress address) throws IOException {
        Endpoint bound = inner.bind(address);
        return new Endpoint() {
            @Override
            public PeerAddress address() {
                return bound.address();
            }

            @Override
            public Connection accept() throws IOException {
                before.accept("accept");
                return watched(bound.accept());
            }

            @Override
            public void close() throws IOException {
                bound.close();
            }
        };
    }

    @Override
    public Connection connect(PeerAddress address, Duration timeout) throws IOException {
        before.accept("connect");
        return watched(inner.connect(address, timeout));
    }

    private Connection watched(Connection connection) {
        return new Connection() {
            @Override
            public PeerAddress remote() {
                before.accept("remote");
                return connection.remote();
            }

            @Override
            public int read(byte[] buffer) throws IOException {
                before.accept("read");
                return connection.read(buffer);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                before.accept("write");
                connection.write(bytes, offset, length);
            }

            @Override
            public void finish() throws IOException {
                connection.finish();
            }

            @Override
            public void close() throws IOException {
                before.accept("close");
                connection.close();
            }
        };
    }
}
