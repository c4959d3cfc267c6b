// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transactions of a follower in the application's database. On PostgreSQL each of them is limited in time and runs on the primary,
 * whether a pool or a framework has begun it. Thread-safe.
 */
final class FollowerDatabase implements FollowerQueue.Steps {

    /*
     * The timeouts end a transaction whose process has vanished or whose statement waits, which would otherwise keep the follower's lock.
     * The query tells a standby, whose answers may be out of date.
     */
    private static final String BEGIN = "set transaction isolation level read committed;"
            + " set local idle_in_transaction_session_timeout = {millis};"
            + " select current_setting('transaction_read_only')::boolean, "
            + Postgres.atMost("statement_timeout", "{millis}");

    private final String name;
    private final SpaceFollower.Transactions transactions;
    private final Consumer<String> awaitWriters;
    private final Duration timeout;
    private final String begin;
    private final Database kind;
    private final TableNames names;
    private final boolean storesAllText;

    /** The path of the database; empty unless it is a file of SQLite. */
    private final String file;

    /** While the pool has no connection to a primary, each transaction tries only one, so as not to empty the pool again and again. */
    private volatile boolean lacksPrimary;

    /**
     * Finds the tables of followers, and creates them if they are missing.
     *
     * @param awaitWriters gets the path of a file of SQLite, and waits for the writes that the store of the spaces has begun in it
     */
    FollowerDatabase(
            String name,
            @Nullable String schema,
            Consumer<String> awaitWriters,
            Duration timeout,
            SpaceFollower.Transactions transactions) {
        this.name = name;
        this.awaitWriters = awaitWriters;
        this.timeout = timeout;
        this.transactions = transactions;
        begin = BEGIN.replace("{millis}", String.valueOf(timeout.toMillis()));
        kind = inTransaction(false, session -> Database.of(session.connection()));
        boolean isPostgres = kind == Database.POSTGRESQL;
        file = isPostgres ? "" : inTransaction(false, SqliteTurns::fileOf);
        names = inTransaction(isPostgres, session -> FollowerTables.findOrCreate(session, kind, schema));
        storesAllText = !isPostgres
                || Postgres.storesAllText(
                        inTransaction(true, session -> session.text("select current_setting('server_encoding')")));
    }

    /** Limits how long the further statements of a transaction wait for a lock. */
    void limitLockWaits(Session session, Duration time) throws SQLException {
        if (kind == Database.POSTGRESQL) {
            session.execute("select " + Postgres.atMost("lock_timeout", String.valueOf(time.toMillis())));
        }
    }

    /** Returns the rows with a {@linkplain ProgressKey key}. */
    FollowerTables tables(String key) {
        return new FollowerTables(key, kind, storesAllText);
    }

    @Override
    public <R> R write(Session.Work<R> work) {
        return inTurn(work.in(names));
    }

    @Override
    public <R> R read(Session.Work<R> work) {
        return inTransaction(kind == Database.POSTGRESQL, work.in(names));
    }

    /* A writer of SQLite sleeps between its attempts. So the store would rarely find the file free while a follower has a backlog. */
    private <R> R inTurn(Session.Work<R> work) {
        if (file.isEmpty()) {
            return inTransaction(kind == Database.POSTGRESQL, work);
        }
        return SqliteTurns.inTurn(file, timeout, () -> {
            awaitWriters.accept(file);
            return inTransaction(false, work);
        });
    }

    private <R> R inTransaction(boolean isPostgres, Session.Work<R> work) {
        for (int attempt = 1; ; attempt++) {
            AtomicBoolean isStandby = new AtomicBoolean();
            try {
                return once(session -> {
                    if (isPostgres) {
                        begin(session, isStandby);
                    }
                    return work.on(session);
                });
            } catch (SQLException | RuntimeException failure) {
                if (!isStandby.get()) { // a framework may replace our exception, since it cannot roll back
                    throw failure instanceof RuntimeException unchecked
                            ? unchecked
                            : cannotUse(String.valueOf(failure.getMessage()), failure);
                } else if (lacksPrimary || attempt == PoolConnections.MAX_ATTEMPTS) {
                    lacksPrimary = true;
                    throw cannotUse(
                            "the connections lead to a standby or a read-only database;"
                                    + " if the URL has several hosts, add targetServerType=primary",
                            failure);
                }
            }
        }
    }

    /* A connection to a standby is aborted, so that the pool replaces it. */
    private void begin(Session session, AtomicBoolean isStandby) throws SQLException {
        if (session.script(begin, row -> row.getBoolean(1)).get(0)) {
            isStandby.set(true);
            session.connection().abort(Runnable::run);
            throw new SQLException("the database is read-only");
        }
        lacksPrimary = false;
    }

    private <R> R once(Session.Work<R> work) throws SQLException {
        AtomicReference<R> result = new AtomicReference<>();
        transactions.run(connection -> {
            try (Session session = new Session(connection)) {
                result.set(work.on(session));
            }
        });
        return Objects.requireNonNull(result.get(), "the transaction has not run its work");
    }

    private StoreException cannotUse(String reason, Exception cause) {
        return new StoreException("the follower '" + name + "' cannot use its database: " + reason, cause);
    }
}
