// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.jspecify.annotations.Nullable;

/**
 * The bean that starts {@linkplain SpaceFollower followers} in Spring's transactions, and shows their lag in health and metrics. It exists
 * if spaces are enabled and {@code spring-jdbc} is on the class path. Thread-safe.
 */
public final class SpaceFollowers implements AutoCloseable {

    private final Spaces spaces;
    private final @Nullable String schema;
    private final Supplier<SpaceFollower.Transactions> transactions;
    private final List<SpaceFollower> started = new CopyOnWriteArrayList<>();
    private final List<Consumer<SpaceFollower>> observers = new CopyOnWriteArrayList<>();

    SpaceFollowers(Spaces spaces, @Nullable String schema, Supplier<SpaceFollower.Transactions> transactions) {
        this.spaces = spaces;
        this.schema = schema;
        this.transactions = transactions;
    }

    /**
     * Starts a follower. Return it from a {@code @Bean} method, so that Spring closes it before the beans that the handler uses.
     *
     * @param name identifies the follower and its progress in the database
     * @param prefix the start of the names of the spaces to follow; empty for all
     * @param handler gets each space that has changed. {@code JdbcClient}, {@code JdbcTemplate} and JPA join its transaction
     */
    public SpaceFollower start(String name, String prefix, Consumer<Space> handler) {
        return start(name, builder -> builder.prefix(prefix), handler);
    }

    /** Starts a follower with further settings; see {@link #start(String, String, Consumer)}. */
    public synchronized SpaceFollower start(
            String name, Consumer<SpaceFollower.Builder> settings, Consumer<Space> handler) {
        if (started.stream().anyMatch(follower -> follower.name().equals(name))) {
            throw new IllegalArgumentException(
                    "there is a follower '" + name + "' already: give each a name of its own");
        }
        SpaceFollower.Builder builder = SpaceFollower.builder(name, spaces, transactions.get());
        if (schema != null) {
            builder.inSchema(schema);
        }
        settings.accept(builder);
        SpaceFollower follower = builder.start((space, connection) -> handler.accept(space));
        follower.lags().tryToFetch(); // so that health and meters have figures from the start
        follower.lags().start();
        started.add(follower);
        observers.forEach(observer -> observer.accept(follower));
        return follower;
    }

    List<SpaceFollower> started() {
        return List.copyOf(started);
    }

    /** Gives an observer the followers that are started, and then each later one. */
    synchronized void observe(Consumer<SpaceFollower> observer) {
        observers.add(observer);
        started.forEach(observer);
    }

    /** Closes all followers. */
    @Override
    public void close() {
        started.forEach(follower -> follower.lags().close());
        started.forEach(SpaceFollower::close);
    }
}
