// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A proxy in front of a gossip node that disturbs its connections. Let the node {@code advertise} the address of the proxy, and give that
 * address to the other nodes as a seed; then all connections to the node pass through it, in both directions.
 *
 * <p>Faults of single messages need unencrypted connections, since the proxy finds messages by their frames; it forwards the bytes of
 * encrypted connections in order. These faults affect only messages that are sent at best effort: pushes, digests, pings and membership
 * updates. Handshakes and the parts of an answer are forwarded in order, since they rely on TCP for it. Delay, rate limit and cuts work on
 * any connection. The proxy listens on the loopback interface. Thread-safe.
 */
public final class FaultProxy implements AutoCloseable {

    private static final int CONNECT_MILLIS = 5_000;

    /** A direction through the proxy. */
    public enum Direction {
        /** From the connecting nodes to the node behind the proxy. */
        TO_NODE,
        /** From the node behind the proxy to the connecting nodes. */
        FROM_NODE
    }

    private final FrameFaults faults;
    private final ServerSocket server;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final Set<Direction> cut = ConcurrentHashMap.newKeySet();
    private final AtomicLong connectionNumber = new AtomicLong();
    private final LongAdder messages = new LongAdder();
    private final LongAdder lost = new LongAdder();
    private final LongAdder twice = new LongAdder();
    private final LongAdder overtaken = new LongAdder();
    private volatile @Nullable InetSocketAddress target;
    private volatile long delayNanos;
    private volatile long bytesPerSecond = Long.MAX_VALUE;

    private FaultProxy(FrameFaults faults, ServerSocket server) {
        this.faults = faults;
        this.server = server;
    }

    /**
     * Starts a proxy on a free port. It closes incoming connections until {@link #forwardTo} is called.
     *
     * @param faults what happens to messages
     * @throws IOException if it cannot listen
     */
    public static FaultProxy listen(FrameFaults faults) throws IOException {
        var proxy = new FaultProxy(faults, new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
        daemon("fault-proxy-accept", proxy::acceptAll);
        return proxy;
    }

    static void daemon(String name, Runnable work) {
        var thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the address of the proxy. */
    public String address() {
        return server.getInetAddress().getHostAddress() + ":" + server.getLocalPort();
    }

    /** Sets the node behind the proxy. */
    public void forwardTo(String address) {
        int colon = address.lastIndexOf(':');
        target = new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    /**
     * Delays all data from now on.
     *
     * @param delay the additional delay
     */
    public void delay(Duration delay) {
        delayNanos = delay.toNanos();
    }

    /**
     * Limits the rate in each direction of each connection from now on.
     *
     * @param limit bytes per second, at least 1; {@link Long#MAX_VALUE} for no limit
     */
    public void limit(long limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit must be at least one byte per second: " + limit);
        }
        bytesPerSecond = limit;
    }

    /**
     * Discards all data in a direction from now on. Connections stay open, so neither end notices.
     *
     * @param direction the direction to cut
     */
    public void cut(Direction direction) {
        cut.add(direction);
    }

    /** Ends all cuts and closes all connections, since their streams lack the discarded bytes. */
    public void heal() {
        cut.clear();
        reset();
    }

    /** Resets all connections, in the middle of their data. */
    public void reset() {
        connections.forEach(connection -> connection.close(true));
    }

    /** Returns what has happened to messages so far. */
    public FrameFaults.Counts counts() {
        return new FrameFaults.Counts(messages.sum(), lost.sum(), twice.sum(), overtaken.sum());
    }

    private void acceptAll() {
        while (!server.isClosed()) {
            try {
                accept(server.accept());
            } catch (IOException e) {
                // Either the proxy is closed, or a single connection failed; then continue with the others.
                if (server.isClosed()) {
                    return;
                }
            }
        }
    }

    private void accept(Socket near) throws IOException {
        InetSocketAddress behind = target;
        if (behind == null) {
            near.close();
            return;
        }
        var far = new Socket();
        try {
            far.connect(behind, CONNECT_MILLIS);
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            var connection = new Connection(near, far);
            connections.add(connection);
            long number = 2 * connectionNumber.getAndIncrement();
            new Pipe(this, connection, near, far, Direction.TO_NODE, faults.seed() + number).start();
            new Pipe(this, connection, far, near, Direction.FROM_NODE, faults.seed() + number + 1).start();
        } catch (IOException e) {
            near.close();
            far.close();
            throw e;
        }
    }

    void end(Connection connection) {
        connections.remove(connection);
        connection.close(false);
    }

    FrameFaults faults() {
        return faults;
    }

    boolean isCut(Direction direction) {
        return cut.contains(direction);
    }

    long delayNanos() {
        return delayNanos;
    }

    long bytesPerSecond() {
        return bytesPerSecond;
    }

    void countMessage() {
        messages.increment();
    }

    void countLost() {
        lost.increment();
    }

    void countTwice() {
        twice.increment();
    }

    void countOvertaken() {
        overtaken.increment();
    }

    /** Closes the proxy and all connections through it. */
    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new IllegalStateException("a listening socket cannot be closed", e);
        } finally {
            reset();
        }
    }

    /** The two sockets of one connection through the proxy. */
    static final class Connection {
        private final Socket near;
        private final Socket far;
        private final AtomicBoolean oneEnded = new AtomicBoolean();

        Connection(Socket near, Socket far) {
            this.near = near;
            this.far = far;
        }

        /** Returns whether the other direction has already ended. Each direction must call it once. */
        boolean isSecondEnd() {
            return oneEnded.getAndSet(true);
        }

        /* With abruptly, data in transit is lost, and both ends see a connection reset. */
        void close(boolean abruptly) {
            for (Socket socket : new Socket[] {near, far}) {
                try {
                    if (abruptly && !socket.isClosed()) {
                        socket.setSoLinger(true, 0);
                    }
                    socket.close();
                } catch (IOException e) {
                    // Two threads may close it at the same time; then nothing is left to do.
                    if (!socket.isClosed()) {
                        throw new IllegalStateException("a socket cannot be closed", e);
                    }
                }
            }
        }
    }
}
