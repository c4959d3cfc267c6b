// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YChangedDocument;
import org.crdt4j.yjs.endpoint.YCustomMessage;
import org.crdt4j.yjs.endpoint.YEditor;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YLimits;
import org.crdt4j.yjs.endpoint.YMessage;
import org.crdt4j.yjs.endpoint.YRequest;
import org.jspecify.annotations.Nullable;

/**
 * A server for Yjs editors, in place of Hocuspocus or a y-websocket server: {@link YEditors} on a port of their own. It keeps the JVM alive
 * until it is closed. Thread-safe.
 *
 * <pre>{@code
 * YServer server = YServer.builder(spaces).port(1234).start();
 * }</pre>
 */
public final class YServer implements AutoCloseable {

    private final YEditors editors;
    private final SocketServer sockets;

    private YServer(YEditors editors, SocketServer sockets) {
        this.editors = editors;
        this.sockets = sockets;
    }

    /** Returns a builder of a server whose documents are spaces, see {@link YEditors#builder(Spaces)}. */
    public static Builder builder(Spaces spaces) {
        return new Builder(YEditors.builder(spaces));
    }

    /** Returns a builder of a server whose documents are objects of a replica, see {@link YEditors#builder(Replica)}. */
    public static Builder builder(Replica replica) {
        return new Builder(YEditors.builder(replica));
    }

    /** {@return the port on which the server listens} */
    public int port() {
        return sockets.port();
    }

    /** Returns a handle of the document that pages open under a name. */
    public ReplicatedYDocument document(String name) {
        return editors.document(name);
    }

    /** {@return the editors, to count them, send them a message or check their access again} */
    public YEditors editors() {
        return editors;
    }

    /**
     * Returns the first failure of a thread after which the server cannot be sure that it works, see {@link YEditors#threadFailure} and
     * {@link SocketServer#threadFailure}.
     *
     * @return the work and its failure; empty while all is well
     * @since 1.4.0
     */
    public Optional<String> threadFailure() {
        return editors.threadFailure().or(sockets::threadFailure);
    }

    /** Disconnects all editors, with a code after which they reconnect, and frees the port. The spaces or the replica stay open. */
    @Override
    public void close() {
        try (editors) {
            sockets.close();
        }
    }

    /** The settings of a server. Without any, everybody on this machine may edit all documents, at a free port. */
    public static final class Builder {

        private final YEditors.Builder editors;
        private final SocketServer.Builder sockets = SocketServer.builder();
        private String host = "127.0.0.1";
        private boolean hasAccess;
        private @Nullable Function<YEditors, HttpRoutes> routes;

        private Builder(YEditors.Builder editors) {
            this.editors = editors.access(request -> YGrant.write("anonymous"));
        }

        /** Sets the port. The default, 0, takes a free one. */
        public Builder port(int port) {
            sockets.port(port);
            return this;
        }

        /** Sets the address to listen on. The default is 127.0.0.1; {@code 0.0.0.0} lets other machines connect, and needs {@link #access}. */
        public Builder host(String newHost) {
            sockets.host(newHost);
            host = newHost;
            return this;
        }

        /** Names the pages that may connect, see {@link SocketServer.Builder#origins}. */
        public Builder origins(String... origins) {
            sockets.origins(origins);
            return this;
        }

        /** Serves {@code wss://} instead of {@code ws://}. */
        public Builder tls(SSLContext context) {
            sockets.tls(context);
            return this;
        }

        /** Sets who may open which document, see {@link YEditors.Builder#access}. */
        public Builder access(Function<? super YRequest, ? extends @Nullable YGrant> function) {
            editors.access(function);
            hasAccess = true;
            return this;
        }

        /** Sets what editors may send. */
        public Builder limits(YLimits limits) {
            editors.limits(limits);
            return this;
        }

        /** Sets what precedes the name of a document in that of its space or object, {@code doc/} by default. */
        public Builder prefix(String prefix) {
            editors.prefix(prefix);
            return this;
        }

        /** Turns garbage collection off, so that browsers can open their snapshots, see {@link YEditors.Builder#keepDeleted}. */
        public Builder keepDeleted() {
            editors.keepDeleted();
            return this;
        }

        /** Sets the listener for the stateless messages of Hocuspocus providers. */
        public Builder onStateless(Consumer<? super YMessage> listener) {
            editors.onStateless(listener);
            return this;
        }

        /** Sets the listener for messages of the application's own kinds, see {@link YEditors.Builder#onCustomMessage}. */
        public Builder onCustomMessage(Consumer<? super YCustomMessage> listener) {
            editors.onCustomMessage(listener);
            return this;
        }

        /** Sets where a new document gets its content, see {@link YEditors.Builder#firstContent}. */
        public Builder firstContent(BiConsumer<? super String, ? super YDocument> hook) {
            editors.firstContent(hook);
            return this;
        }

        /** Sets the listener for documents that have changed and then been quiet, see {@link YEditors.Builder#onChanged}. */
        public Builder onChanged(Consumer<? super YChangedDocument> listener) {
            editors.onChanged(listener);
            return this;
        }

        /** Sets when {@link #onChanged} is called, see {@link YEditors.Builder#quietPeriod}. */
        public Builder quietPeriod(Duration quiet, Duration longestWait) {
            editors.quietPeriod(quiet, longestWait);
            return this;
        }

        /** Sets the listener for editors that have been granted a document, see {@link YEditors.Builder#onConnect}. */
        public Builder onConnect(Consumer<? super YEditor> listener) {
            editors.onConnect(listener);
            return this;
        }

        /** Sets the listener for editors that have left, see {@link YEditors.Builder#onDisconnect}. */
        public Builder onDisconnect(Consumer<? super YEditor> listener) {
            editors.onDisconnect(listener);
            return this;
        }

        /** Sets what answers the requests that ask for no WebSocket. */
        @InternalApi
        public Builder routes(Function<YEditors, HttpRoutes> factory) {
            routes = factory;
            return this;
        }

        /**
         * Starts the server. It listens when this returns.
         *
         * @throws java.io.UncheckedIOException if it cannot listen, for example because the port is taken
         * @throws IllegalStateException if other machines could connect, and the access is not set
         */
        public YServer start() {
            InetAddress address = new InetSocketAddress(host, 0).getAddress();
            if (!hasAccess && address != null && !address.isLoopbackAddress()) {
                throw new IllegalStateException(
                        "on " + host + " anybody could edit all documents: say who may with access(...)");
            }
            YEditors started = editors.build();
            try {
                sockets.routes = routes == null ? null : routes.apply(started);
                return new YServer(started, sockets.startWith(started));
            } catch (RuntimeException | Error failure) {
                started.close();
                throw failure;
            }
        }
    }
}
