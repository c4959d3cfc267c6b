// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.crdt4j.annotation.InternalApi;

/**
 * Plain TCP over blocking sockets of the JDK, without encryption or authentication. It is therefore limited to the loopback interface
 * unless created with {@link #insecure()}.
 */
@InternalApi
public final class TcpTransport implements Transport {
    private static final int BACKLOG = 128;
    private static final Pattern NUMERIC = Pattern.compile("[0-9.]+|.*:.*|.*/.*");

    /** Resolves host names. */
    @FunctionalInterface
    interface Names {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    private final boolean insecure;
    private final Names names;

    private TcpTransport(boolean insecure) {
        this(insecure, InetAddress::getAllByName);
    }

    TcpTransport(boolean insecure, Names names) {
        this.insecure = insecure;
        this.names = names;
    }

    /** Returns a transport that refuses all addresses outside the loopback interface. */
    public static TcpTransport loopback() {
        return new TcpTransport(false);
    }

    /**
     * Returns a transport that sends plain text to any address. Anyone with access to the port or the network can read and change the data.
     */
    public static TcpTransport insecure() {
        return new TcpTransport(true);
    }

    @Override
    public Endpoint bind(PeerAddress address) throws IOException {
        return listen(address);
    }

    TcpEndpoint listen(PeerAddress address) throws IOException {
        InetAddress host = resolve(address).get(0);
        ServerSocket socket = new ServerSocket();
        try {
            // A restarted node must get its port back, although connections of its previous run linger.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, address.port()), BACKLOG);
            return new TcpEndpoint(socket, new PeerAddress(address.host(), socket.getLocalPort()));
        } catch (IOException e) {
            socket.close();
            throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Connection connect(PeerAddress address, Duration timeout) throws IOException {
        return dial(address, timeout);
    }

    /* Tries the addresses of the host one after the other, each with an equal share of the timeout. */
    TcpConnection dial(PeerAddress address, Duration timeout) throws IOException {
        List<InetAddress> hosts = resolve(address);
        IOException failure = new UnknownHostException(address.host());
        for (InetAddress host : hosts) {
            try {
                return dial(address, host, timeout.dividedBy(hosts.size()));
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private static TcpConnection dial(PeerAddress address, InetAddress host, Duration timeout) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, address.port()), millis(timeout));
            return new TcpConnection(socket, address);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Converts a timeout for a socket, where 0 would mean none, and which waits at most 24 days. */
    static int millis(Duration timeout) {
        if (timeout.compareTo(Duration.ofMillis(Integer.MAX_VALUE)) >= 0) {
            return Integer.MAX_VALUE;
        }
        return Math.max(1, (int) timeout.toMillis());
    }

    @Override
    public List<PeerAddress> lookUp(PeerAddress address) throws IOException {
        if (NUMERIC.matcher(address.host()).matches()) {
            return List.of(address);
        }
        return resolve(address).stream()
                .map(host -> new PeerAddress(address.host() + "/" + host.getHostAddress(), address.port()))
                .distinct()
                .toList();
    }

    @Override
    public void check(PeerAddress address) {
        try {
            resolve(address);
        } catch (UnknownHostException e) {
            if (!insecure) {
                throw new IllegalStateException(refusal(address) + "; it cannot be resolved", e);
            }
        }
    }

    /* Returns at least one address. */
    private List<InetAddress> resolve(PeerAddress address) throws UnknownHostException {
        List<InetAddress> hosts = List.of(names.lookUp(address.hostToDial()));
        List<InetAddress> allowed = insecure
                ? hosts
                : hosts.stream().filter(InetAddress::isLoopbackAddress).toList();
        if (allowed.isEmpty()) {
            throw new IllegalStateException(refusal(address));
        }
        return allowed;
    }

    private static String refusal(PeerAddress address) {
        return address + " is not on the loopback interface, and this transport sends plain text to any host. "
                + "Use tls() or secret(), or 127.0.0.1, or call insecure() if you trust every process of that network";
    }

    record TcpEndpoint(ServerSocket socket, PeerAddress address) implements Endpoint {

        @Override
        public TcpConnection accept() throws IOException {
            Socket accepted = socket.accept();
            try {
                return new TcpConnection(
                        accepted, new PeerAddress(accepted.getInetAddress().getHostAddress(), accepted.getPort()));
            } catch (IOException e) {
                accepted.close();
                throw e;
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    static final class TcpConnection implements Connection {
        /* The JDK keeps direct memory of the size of its largest write for each thread, and each connection has a thread. */
        private static final int WRITE_BYTES = 32 << 10;

        private final Socket socket;
        private final InputStream in;
        private final OutputStream out;
        private final PeerAddress remote;

        TcpConnection(Socket socket, PeerAddress remote) throws IOException {
            this.socket = socket;
            this.remote = remote;
            // Otherwise a small delta waits for the acknowledgement of the previous one, up to 40 ms.
            socket.setTcpNoDelay(true);
            in = socket.getInputStream();
            out = socket.getOutputStream();
        }

        Socket socket() {
            return socket;
        }

        @Override
        public PeerAddress remote() {
            return remote;
        }

        @Override
        public int read(byte[] buffer) throws IOException {
            return in.read(buffer);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            for (int left = length; left > 0; left -= WRITE_BYTES) {
                out.write(bytes, offset + length - left, Math.min(left, WRITE_BYTES));
            }
        }

        @Override
        public void finish() throws IOException {
            socket.shutdownOutput();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
