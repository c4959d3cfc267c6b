// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.platform.Logger;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Sampler;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Calls a handler for each space that has changed, inside an SQL transaction of the application. Use it to keep tables for lists and reports.
 *
 * <pre>{@code
 * SpaceFollower follower = SpaceFollower.builder("cart-sizes", spaces, dataSource)
 *         .prefix("user/")
 *         .start((space, connection) -> saveCartSize(connection, space.name(), space.set("cart").size()));
 * }</pre>
 *
 * <p>The follower records its progress in the same transaction, so no change is missed. Start it under the same name in every process: one
 * of them at a time calls the handler. If the handler fails for a space, that space is tried again later, and the others go on. A new name
 * begins with all spaces that exist. Thread-safe.
 *
 * <p><strong>Transactions.</strong> On PostgreSQL the isolation level is read committed, and the follower commits only after the changes
 * that the handler has read are confirmed. SQLite has one writer for each file, so there the follower commits first, and calls the handler
 * again if a change is dropped. Followers in one file take turns. A failed space is tried again after a second, and then after pauses that
 * double up to five minutes.
 *
 * <p><strong>Connections.</strong> A pool that is shared with the spaces needs two connections beyond those that the application holds,
 * for any number of followers and calls of {@link #catchUp}. Handlers of different followers run together only while the store still gets
 * a connection. With only two, a slow handler also takes the place of the connection for notifications, and {@code confirm} can wait about
 * a second for that. A follower aborts a connection to a standby, so that the pool opens another.
 *
 * <p><strong>Several stores.</strong> Followers of different stores may share a name and a database, as with one store for each tenant.
 * Each keeps its own progress. A copy of a store has the ID of the original, so its follower needs another name if both stay in use.
 *
 * <p><strong>Tables.</strong> To remove a follower, stop it and delete its rows from {@code crdt_follower} and {@code crdt_follower_space}.
 * The rows for its first store have its plain name, and those for other stores have its name, a tab and the ID of the store. If the
 * encoding of the database lacks a character of the name of a space, that name is stored with a tab before it and with Java's Unicode
 * escapes. The handler gets the real name.
 */
public final class SpaceFollower implements AutoCloseable {

    /** What the application does when a space has changed. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Reads a space as it is now, and writes what follows from it. One call may stand for several changes, and a space may come again
         * without a visible change. A deleted space is empty.
         *
         * @param connection is in a transaction; do not commit, roll back or close it
         * @throws Exception to roll the transaction back, and to get the space again later
         */
        void handle(Space space, Connection connection) throws Exception;
    }

    /** Runs transactions, for an application whose framework manages them. */
    @FunctionalInterface
    public interface Transactions {
        /** Runs work in a new transaction on the calling thread. It commits if the work returns, and rolls back if the work throws. */
        void run(Work work) throws SQLException;

        /** The content of a transaction. */
        @FunctionalInterface
        interface Work {
            /** Uses the connection of the transaction. */
            void run(Connection connection) throws SQLException;
        }
    }

    /**
     * How far a follower is behind, for all its processes together.
     *
     * @param waiting about how many spaces have changes that are not handled yet
     * @param failing for how many of these the handler has failed; the table {@code crdt_follower_space} has their names and exceptions
     * @param delay how long the oldest of these has waited
     */
    public record Lag(long waiting, long failing, Duration delay) {}

    private final String name;
    private final Following following;
    private final Sampler<Lag> lags;
    private final Duration pollEvery;
    private final Duration timeout;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final ThreadFailure failure;
    private final Workers threads;
    private volatile @Nullable Thread thread;

    private SpaceFollower(Builder builder, Following following) {
        name = builder.name;
        pollEvery = builder.pollEvery;
        timeout = builder.timeout;
        this.following = following;
        lags = new Sampler<>(following::lag);
        failure = new ThreadFailure(
                Logger.named(Listeners.LOG.getName()),
                "the follower '" + name + "'",
                "Close the follower and start it again, or restart the process");
        threads = Workers.unlimited("crdt4j-follower-" + name, failure);
    }

    /**
     * Returns a builder.
     *
     * @param name identifies the follower and its progress in the database. Followers of different stores may have the same name
     * @param database the PostgreSQL or SQLite database that has the application's tables. It need not be that of the spaces
     */
    public static Builder builder(String name, Spaces spaces, DataSource database) {
        Objects.requireNonNull(database, "database");
        return new Builder(name, spaces, timeout -> new PoolTransactions(database, timeout));
    }

    /** {@return a builder for a follower that runs in the transactions of a framework} */
    public static Builder builder(String name, Spaces spaces, Transactions transactions) {
        Objects.requireNonNull(transactions, "transactions");
        return new Builder(name, spaces, timeout -> transactions);
    }

    /** {@return the SQL that creates the tables of followers, for a migration} A follower creates them itself if they are missing. */
    public static String schema() {
        return Database.resource("followers.sql");
    }

    /** {@return the name} */
    public String name() {
        return name;
    }

    /**
     * Asks the database how far the follower is behind. This does not wait for a running handler.
     *
     * <p>A space waits from the time of its change, also if no process was running the follower. For a new follower it waits from the
     * follower's start, and after a restore from that restore. If a space changes several times before the follower notices it, the delay
     * counts from the last of these changes, since the store keeps only that time.
     *
     * @throws org.crdt4j.spaces.store.StoreException if a database does not answer
     */
    public Lag lag() {
        return lags.fetch();
    }

    /**
     * Returns the first {@link Error} of the follower's own work after which it cannot be sure that it works, such as a class that could not be
     * initialised. The follower goes on trying; close it and start it again, or restart the process. A passing lack of heap or threads is not
     * reported, and a failure of the handler shows in {@link #lag}.
     *
     * @return the work and its failure; empty while all is well
     * @since 1.4.0
     */
    public Optional<String> threadFailure() {
        return failure.get();
    }

    /** {@return the results of {@link #lag}, for meters that must not wait} The caller starts and closes the sampler. */
    @InternalApi
    public Sampler<Lag> lags() {
        return lags;
    }

    /**
     * Handles all changes that are stored now on the calling thread, and returns the lag that is left. Each failing space gets one more attempt.
     * Call it in a test, or after you have removed the cause of a failure.
     *
     * @throws org.crdt4j.spaces.store.StoreException if a database does not answer
     * @throws IllegalStateException if the handler calls it, which would wait for itself
     */
    public Lag catchUp() {
        following.catchUp();
        return lag();
    }

    /** Stops following in this process, and waits at most for the timeout until a running handler has ended. Close it before the spaces. */
    @Override
    public void close() {
        closing.countDown();
        threads.close();
        if (Thread.currentThread() != thread) {
            threads.awaitEnd(timeout.toNanos());
        }
    }

    /* Each step starts afresh from the database. After an error or a shortage, the pool calls this again. */
    private void follow() {
        thread = Thread.currentThread();
        boolean isFailing = false;
        while (isOpen()) {
            boolean hasWorked = false;
            try {
                hasWorked = following.work(this::isOpen);
                isFailing = false;
            } catch (RuntimeException thrown) {
                if (Shortage.isCauseOf(thrown)) {
                    throw thrown;
                }
                Level level = isFailing || !isOpen() ? Level.DEBUG : Level.WARNING;
                Listeners.LOG.log(level, "The follower '" + name + "' cannot work now, and keeps trying.", thrown);
                isFailing = true;
            }
            if (!hasWorked) {
                pause();
            }
        }
    }

    private boolean isOpen() {
        return closing.getCount() > 0;
    }

    private void pause() {
        try {
            boolean _ = closing.await(pollEvery.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException byAHandler) {
            Listeners.LOG.log(Level.DEBUG, "The follower '" + name + "' ignores an interrupt.", byAHandler);
        }
    }

    /** The settings of a follower. Not thread-safe. */
    public static final class Builder {
        private static final Duration LONGEST = Duration.ofDays(1);

        private final String name;
        private final Spaces spaces;
        private final Function<Duration, Transactions> transactions;
        private String prefix = "";
        private @Nullable String schema;
        private Duration pollEvery = Duration.ofSeconds(1);
        private Duration timeout = Duration.ofMinutes(1);

        private Builder(String name, Spaces spaces, Function<Duration, Transactions> transactions) {
            this.name = Store.checkName(Objects.requireNonNull(name, "name"));
            this.spaces = Objects.requireNonNull(spaces, "spaces");
            this.transactions = transactions;
        }

        /** Follows only the spaces whose names begin with a prefix. The default is all spaces. Another prefix needs another name. */
        public Builder prefix(String value) {
            prefix = value.isEmpty() ? value : Store.checkName(value);
            return this;
        }

        /**
         * Names the schema of PostgreSQL that has the tables of followers, or in which they are created. By default the follower finds them
         * in the search path when it starts. The statements of the handler are not affected.
         *
         * @param value the exact name of a schema that exists, without quotes
         */
        public Builder inSchema(String value) {
            schema = SearchPath.checkName(value);
            return this;
        }

        /** Sets how often an idle follower looks for changes. The default is one second. */
        public Builder pollEvery(Duration value) {
            pollEvery = check("pollEvery", value);
            return this;
        }

        /**
         * Sets how long a handler may run without a statement, or wait for one. PostgreSQL then ends the transaction, so that a process that
         * hangs or is cut off does not stop the others. The default is one minute. In the background, a statement waits for a lock for
         * only a second, since all other spaces wait with it; its space is then tried again later. To wait longer, run {@code set local
         * lock_timeout} in the handler. Within {@link SpaceFollower#catchUp}, a statement waits up to this timeout.
         */
        public Builder timeout(Duration value) {
            timeout = check("timeout", value);
            return this;
        }

        private static Duration check(String setting, Duration value) {
            if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(setting + " must be from a millisecond to a day, not " + value);
            }
            return value;
        }

        /**
         * Creates the tables of followers if they are missing, and starts the follower on a thread of its own.
         *
         * @throws org.crdt4j.spaces.store.StoreException if the database or the store of the spaces does not answer
         * @throws IllegalStateException if the name was used with another prefix, if the database is neither PostgreSQL nor SQLite, or if
         *     only a later schema of the search path has tables that a follower has created; choose with {@link #inSchema} then
         */
        public SpaceFollower start(Handler handler) {
            Objects.requireNonNull(handler, "handler");
            Consumer<String> awaitWriters =
                    spaces.store() instanceof JdbcStore store ? store::awaitWriters : file -> {};
            FollowerDatabase database =
                    new FollowerDatabase(name, schema, awaitWriters, timeout, transactions.apply(timeout));
            SpaceFollower follower =
                    new SpaceFollower(this, new Following(name, prefix, timeout, spaces, database, handler));
            follower.threads.loop("following the spaces", follower::follow);
            return follower;
        }
    }
}
