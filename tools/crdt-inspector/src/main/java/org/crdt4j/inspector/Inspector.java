// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * Serves a page about a node and its replica.
 *
 * <pre>{@code
 * try (var inspector = Inspector.attach(node).listen(8274)) {
 *     System.out.println(inspector.url());
 *     ...
 * }
 * }</pre>
 *
 * <p>The page is read-only. Everyone who can open it sees names and values. Therefore it listens on the loopback interface only, and
 * answers only requests with a loopback address as host, so that other web pages cannot read it through the visitor's browser. To open it
 * from another machine, use a tunnel, for instance with SSH.
 *
 * <p>Without visitors, it costs only the memory of its threads. With visitors, each change of an object is formatted once, and the status
 * is read once per second and visitor. Close it before the replica. Thread-safe.
 *
 * <p>Up to twelve browsers can watch the changes, and the replica never waits for a slow browser. Listing large objects takes
 * processor time, because the inspector encodes them to get their size.
 */
public final class Inspector implements AutoCloseable {

    /* One thread for each visitor that receives live changes, and several for other requests. */
    private static final int THREADS = ChangeFeed.MAX_VISITORS + 4;

    private final GossipNode node;
    private @Nullable HttpServer server;
    private @Nullable ExecutorService threads;
    private @Nullable ChangeFeed feed;

    private Inspector(GossipNode node) {
        this.node = node;
    }

    /**
     * Creates an inspector for a node. Call {@link #listen} to serve its page.
     *
     * @param node the node, and with it its replica
     */
    public static Inspector attach(GossipNode node) {
        return new Inspector(node);
    }

    /**
     * Serves the page on the loopback interface.
     *
     * @param port the port; 0 for any free one
     * @throws IllegalStateException if it is already listening
     * @throws UncheckedIOException if the port is in use
     */
    public synchronized Inspector listen(int port) {
        if (server != null) {
            throw new IllegalStateException("already listening on " + url());
        }
        HttpServer started;
        try {
            started = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on port " + port + ": " + e.getMessage(), e);
        }
        AtomicInteger number = new AtomicInteger();
        ExecutorService pool = Executors.newFixedThreadPool(THREADS, task -> {
            Thread thread = new Thread(task, "crdt4j-inspector-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        ChangeFeed changes = new ChangeFeed(node);
        started.createContext("/", new Pages(node, changes)::handle);
        started.setExecutor(pool);
        started.start();
        server = started;
        threads = pool;
        feed = changes;
        return this;
    }

    /**
     * Returns the address of the page.
     *
     * @return such as {@code http://127.0.0.1:8274/}
     * @throws IllegalStateException if it is not listening
     */
    public synchronized String url() {
        if (server == null) {
            throw new IllegalStateException("not listening");
        }
        return url(server.getAddress());
    }

    static String url(InetSocketAddress address) {
        return "http://" + new PeerAddress(address.getAddress().getHostAddress(), address.getPort()) + "/";
    }

    /** Stops serving the page. Node and replica are not affected. */
    @Override
    public synchronized void close() {
        if (server != null && threads != null && feed != null) {
            feed.close();
            server.stop(0);
            threads.shutdownNow();
            server = null;
        }
    }
}
