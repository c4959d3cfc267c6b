// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.spaces;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;

/**
 * A server of spaces for a test. Its clients speak the real protocol with it, in memory.
 *
 * <pre>{@code
 * try (TestServer server = TestServer.start()) {
 *     TestClient ann = server.client("ann");
 *     ann.goOffline();
 *     ann.space("list").<String>set("items").add("milk");
 *     ann.goOnline();
 *     ann.sync("list");
 * }
 * }</pre>
 *
 * <p>Use a server and its clients from one thread. The spaces that they return are thread-safe.
 */
@SuppressWarnings("exports") // only users of crdt-spaces come here, and the others must not need it to compile
public final class TestServer implements AutoCloseable {

    /* Idle threads end by themselves. */
    static final Executor THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "crdt4j-test-network");
        thread.setDaemon(true);
        return thread;
    });

    private static final Executor NEXT_TICK = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, THREADS);

    private record Running(Spaces spaces, SpaceEndpoint endpoint, CompletableFuture<Void> stopped) {}

    private final Supplier<? extends Store> stores;
    private final UnaryOperator<SpacesBuilder> settings;
    private final Function<Spaces, SpaceEndpoint> endpoints;

    /* These close the clients and further servers that were started from this one, the latest first. */
    private final Deque<Runnable> closings = new ArrayDeque<>();
    private volatile Running running;

    private TestServer(
            Supplier<? extends Store> stores,
            UnaryOperator<SpacesBuilder> settings,
            Function<Spaces, SpaceEndpoint> endpoints) {
        this.stores = stores;
        this.settings = settings;
        this.endpoints = endpoints;
        running = open();
    }

    /** {@return a server with a store in memory, at which each token is the name of a user who may write all spaces} */
    public static TestServer start() {
        return builder().start();
    }

    /** {@return a builder for a server with other settings} */
    public static Builder builder() {
        return new Builder();
    }

    private Running open() {
        Spaces spaces =
                settings.apply(Spaces.builder("server")).store(stores.get()).open();
        try {
            Running opened = new Running(spaces, endpoints.apply(spaces), new CompletableFuture<>());
            tickLater(opened);
            return opened;
        } catch (RuntimeException | Error failure) {
            spaces.close();
            throw failure;
        }
    }

    private static void tickLater(Running process) {
        NEXT_TICK.execute(() -> {
            if (!process.stopped.isDone()) {
                process.endpoint.tick();
                tickLater(process);
            }
        });
    }

    /** {@return the spaces of the server, until its next restart} */
    public Spaces spaces() {
        return running.spaces;
    }

    /** {@return a space of the server, until its next restart} */
    public Space space(String name) {
        return spaces().space(name);
    }

    /** {@return the endpoint of the server, until its next restart} */
    public SpaceEndpoint endpoint() {
        return running.endpoint;
    }

    /** Returns an endpoint that stays valid when the server restarts. */
    SocketEndpoint address() {
        return (handshake, connection) -> running.endpoint.open(handshake, connection);
    }

    /**
     * Starts a client on a new device, whose store is in memory and whose network is on.
     *
     * @param token what the client shows to the authenticator; by default it is the name of the user
     */
    public TestClient client(String token) {
        Store store = new MemoryStore();
        TestClient client = offlineClient(token, () -> store, UnaryOperator.identity());
        client.goOnline();
        return client;
    }

    /**
     * Starts a client with a store and settings of your choice. Its network is off until {@link TestClient#goOnline}.
     *
     * @param token what the client shows to the authenticator
     * @param store is asked at each start of the client, and returns the same content each time, as {@code () -> JdbcStore.file(path)} does
     * @param own changes the {@linkplain Builder#spaces common settings} for this client
     */
    public TestClient offlineClient(String token, Supplier<? extends Store> store, UnaryOperator<SpacesBuilder> own) {
        TestClient client = new TestClient(address(), token, store, settings, own);
        closings.push(client::close);
        return client;
    }

    /** {@return another server process with the same store and settings} It is closed with this one. */
    public TestServer startAnother() {
        TestServer other = new TestServer(stores, settings, endpoints);
        closings.push(other::close);
        return other;
    }

    /** Closes the server, and starts it again on its store. Its clients connect again by themselves. */
    public void restart() {
        stop();
        running = open();
    }

    private void stop() {
        running.stopped.complete(null);
        running.endpoint.close();
        running.spaces.close();
    }

    /** Closes the server, and the clients and further servers that were started from it. */
    @Override
    public void close() {
        Runnable next = closings.poll();
        if (next == null) {
            stop();
            return;
        }
        try {
            next.run();
        } finally {
            close();
        }
    }

    /** Builds a {@link TestServer}. */
    public static final class Builder {

        private final Store memory = new MemoryStore();
        private Supplier<? extends Store> stores = () -> memory;
        private UnaryOperator<SpacesBuilder> settings = UnaryOperator.identity();
        private Function<Spaces, SpaceEndpoint> endpoints = withAccess((user, space) -> Access.WRITE);

        private Builder() {}

        private static Function<Spaces, SpaceEndpoint> withAccess(BiFunction<String, String, Access> access) {
            return spaces -> SpaceEndpoint.<String>builder(spaces, (token, handshake) -> Optional.of(token), access)
                    .build();
        }

        /** Sets the store of the server, which is in memory by default. The supplier is asked at each start. */
        public Builder store(Supplier<? extends Store> store) {
            stores = Objects.requireNonNull(store, "store");
            return this;
        }

        /** Configures the spaces of the server and of all its clients, for example with a codec. */
        public Builder spaces(UnaryOperator<SpacesBuilder> common) {
            settings = Objects.requireNonNull(common, "common");
            return this;
        }

        /** Sets what a user may do with a space. Each token is the name of a user. This replaces an {@link #endpoint}. */
        public Builder access(BiFunction<String, String, Access> access) {
            return endpoint(withAccess(Objects.requireNonNull(access, "access")));
        }

        /** Sets how the endpoint is built at each start, to test your own authenticator and rules. This replaces an {@link #access} rule. */
        public Builder endpoint(Function<Spaces, SpaceEndpoint> endpoint) {
            endpoints = Objects.requireNonNull(endpoint, "endpoint");
            return this;
        }

        /** {@return the running server} */
        public TestServer start() {
            return new TestServer(stores, settings, endpoints);
        }
    }
}
