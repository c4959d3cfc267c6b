// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.platform.Logger;
import org.crdt4j.spaces.store.QuietFollower;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.threads.ThreadFailure;
import org.jspecify.annotations.Nullable;

/**
 * A store in PostgreSQL or SQLite. The application adds the driver: {@code org.postgresql:postgresql} or {@code org.xerial:sqlite-jdbc}.
 *
 * <p>A store on a {@code DataSource} connects on first use. That throws {@link IllegalStateException} if the database is of another kind, is a
 * file of SQLite with a driver before 3.51.3.0, or lacks the tables: see {@link #createSchema()} and {@link Database#schema()}. On PostgreSQL the store then finds the schema of its tables,
 * and keeps to it whatever the search path of a later connection is. {@link #inSchema} names the schema instead.
 *
 * <p>After restoring a backup, run {@code delete from crdt_identity} before any process connects. Otherwise a device may have to return to
 * the copy of its server, or can differ from it unnoticed.
 *
 * <p>If the log says that the store cannot listen, or receives no notifications, check that the second source of {@link #of(DataSource,
 * DataSource)} can log in, and leads to the same database as the pool. If it says that the queue of notifications is half full, end the
 * session that listens and stays in a transaction; {@code pg_stat_activity} shows it. HikariCP's {@code leakDetectionThreshold} reports
 * the listening connection as a leak, which a second source avoids.
 *
 * <p>Without that statement, a server notices the restore when the first device with lost changes connects, and all
 * processes take new replica IDs. A process then drops its first unconfirmed changes of that space. If it has stored
 * changes under the numbers of lost ones, the device returns to the server's copy, and sets its own work aside. The
 * check fails if the clock of a server was wrong by more than the restore took, after 100 further starts that have
 * written to the space, and after a second restore. It does not cover work that a revocation has set aside. Servers can
 * also differ if the old IDs end by a failover or a late statement while a process stores its first change of a space,
 * or if a process was not stopped for the restore.
 *
 * <p>If the database refuses one of the functions that show a failover, as Amazon Aurora does unless {@code wal_level}
 * is {@code logical}, each restart of it counts as a failover. A commit that always exceeds {@code statement_timeout}
 * is repeated without end, and delays the other spaces. An open transaction on a standby with {@code
 * hot_standby_feedback} slows commits down like one on the primary.
 *
 * <p>The secret in the name of the channel for notifications is passed as a parameter, so {@code pg_stat_activity} does
 * not show it. The roles {@code pg_read_all_stats} and {@code pg_monitor} can see it if {@code
 * pg_stat_statements.track} is {@code all}, if the URL has {@code preferQueryMode=simple}, or if the listening user may
 * not use PL/pgSQL. The listening connection is replaced if it breaks, or stalls for 15 seconds.
 */
public final class JdbcStore implements Store {
    private interface Call<R extends @Nullable Object> {
        R on(Dialect dialect) throws SQLException;
    }

    private final Connections connections;
    private final @Nullable PoolConnections listening;
    private final Listeners listeners = new Listeners();
    private final Notifications notifications = new Notifications();
    private final AtomicReference<@Nullable Dialect> dialect = new AtomicReference<>();
    private volatile @Nullable String schema;
    private volatile boolean checked;
    private volatile boolean closed;

    private final ThreadFailure threadFailure = new ThreadFailure(
            Logger.named(Listeners.LOG.getName()),
            "the store",
            "Close the spaces and open them with a new store, or restart the process");

    /* guarded by this */
    private volatile @Nullable Receiver receiver;

    private JdbcStore(Connections connections, @Nullable PoolConnections listening) {
        this.connections = connections;
        this.listening = listening;
    }

    /**
     * Returns a store that borrows connections from a pool, and never closes the pool. With PostgreSQL it keeps one to hear of other
     * processes, unless the pool has none to spare.
     *
     * <p>A call fails when the database is silent for the network timeout of the pool, or for 30 seconds if the pool has none. A large
     * request gets one more second for each megabyte, which doubles after each timeout. After a timeout the store aborts the connection,
     * and the commit is repeated on another. The store also aborts a connection to a standby and tries others, and throws {@link
     * StoreException} if it finds none to the primary.
     *
     * <p>Only the driver can limit a login, so set its {@code socketTimeout}. Otherwise the store can only log that it is waiting for a
     * connection. A call waits for a locked table for nine tenths of the network timeout, and for a locked row for at most 20 seconds. A lower
     * {@code lock_timeout} of the server or the connection counts for both; the store reads it once a minute.
     *
     * <p>A notification follows its commit in a transaction of its own, so commits do not wait for each other. Each notification and
     * each signal takes a transaction id.
     *
     * @param pool gives connections to the primary server that are in no transaction of the application
     */
    public static JdbcStore of(DataSource pool) {
        PoolConnections connections = new PoolConnections(Objects.requireNonNull(pool, "pool"));
        return new JdbcStore(connections, connections);
    }

    /**
     * Returns a store that hears of other processes on a connection from a second source. Use it behind PgBouncer, or with a small pool.
     *
     * @param listening connects directly to the same database and schema
     */
    public static JdbcStore of(DataSource pool, DataSource listening) {
        return new JdbcStore(
                new PoolConnections(Objects.requireNonNull(pool, "pool")),
                new PoolConnections(Objects.requireNonNull(listening, "listening")));
    }

    /**
     * Opens a store in a file of SQLite. The file, its directory and the tables are created if they are missing. The file must be on a
     * local disk, because the write-ahead log of SQLite is not safe on a network drive.
     *
     * <p>The store makes the file smaller when a quarter of it or more is unused. It checks that at the start, after it has written a
     * snapshot, and after a space was deleted. The content of a deleted space is overwritten, and leaves the {@code -wal} file as soon
     * as no other program is reading; the name of the space stays.
     *
     * @throws IllegalStateException if the driver of SQLite is missing, or is older than 3.51.3.0 and so can corrupt the file
     * @throws StoreException if the file cannot be opened, or is no database
     */
    public static JdbcStore file(Path file) {
        JdbcStore store = new JdbcStore(new FileConnections(file), null);
        try {
            store.createSchema("open " + file).listeners.listening();
            return store;
        } catch (RuntimeException failure) {
            store.close();
            throw failure;
        }
    }

    /**
     * Names the schema of PostgreSQL that has the tables, or in which {@link #createSchema()} creates them, and returns this store. The search
     * path then has no effect. Call it before any other method.
     *
     * <p>The followers of stores in different schemas keep separate progress, also under one name.
     *
     * @param name the exact name of a schema that exists, without quotes
     * @throws IllegalStateException if the store has been used
     */
    public JdbcStore inSchema(String name) {
        SearchPath.checkName(name);
        if (dialect.get() != null) {
            throw new IllegalStateException("call inSchema before the store is used, and only for PostgreSQL");
        }
        schema = name;
        return this;
    }

    /** {@return the schema in which this store has found its tables, unless it was named or the store has not been used} */
    @InternalApi
    public Optional<String> schemaFromSearchPath() {
        return schema == null && dialect.get() instanceof Postgres postgres ? postgres.schemaInUse() : Optional.empty();
    }

    /** Waits for the writes that have begun, if this store is in some file of SQLite. */
    void awaitWriters(String file) {
        if (dialect.get() instanceof Sqlite sqlite) {
            sqlite.awaitWriters(file);
        }
    }

    /**
     * Creates the tables in the current schema unless it has them, and returns this store. Any number of processes may do so at once. A user
     * who may not create tables there uses those that the search path leads to. Tables that version 0.3.0 or a migration has created are
     * used wherever they are in the search path.
     *
     * <p>A follower finds and creates its own tables by the same rules, with one exception. If both the current schema and a later one
     * have tables for spaces, the tables of followers in the later one belong to the other store, so the follower creates its own.
     *
     * <p>Tables that the followers of 0.4.0 have created count as those of a migration.
     *
     * @throws IllegalStateException if only a later schema of the search path has tables, and this method has created those. They may hold
     *     the spaces of this application or of another, so choose with {@link #inSchema}
     */
    public JdbcStore createSchema() {
        return createSchema("create the tables");
    }

    private JdbcStore createSchema(String action) {
        try {
            detect().createTables();
        } catch (SQLException failure) {
            throw Failures.of(action, failure);
        }
        return call(action, ready -> {
            ready.shrink();
            return this;
        });
    }

    @InternalApi
    @Override
    public Subscription reserve(boolean isDevice) {
        return call("take a lease", ready -> ready instanceof Sqlite sqlite ? sqlite.reserve(isDevice) : () -> {});
    }

    @Override
    public Lease lease(Duration duration) {
        return call("take a lease", ready -> JdbcLease.take(ready, listeners, null, true, duration))
                .orElseThrow();
    }

    @Override
    public Optional<Lease> lease(long replicaId, Duration duration) {
        return call("take a lease", ready -> JdbcLease.take(ready, listeners, replicaId, true, duration));
    }

    @Override
    public Optional<Lease> leaseIfEnded(long replicaId, Duration duration) {
        return call("take a lease", ready -> JdbcLease.take(ready, listeners, replicaId, false, duration));
    }

    @Override
    public Set<Long> identities() {
        return Set.copyOf(query(
                "read the replica IDs",
                session -> session.query("select id from crdt_identity", row -> row.getLong(1))));
    }

    @Override
    public Log read(String space, long after) {
        Store.checkSpace(space);
        return call("read a space", ready -> ready.readLog(space, after));
    }

    @Override
    public long size(String space) {
        Store.checkSpace(space);
        return query("read the size of a space", session -> Logs.size(session, space));
    }

    @Override
    public Map<String, Head> heads(Collection<String> spaces) {
        List<String> names = spaces.stream().map(Store::checkSpace).toList();
        Map<String, Head> heads = call("read the heads of spaces", ready -> ready.heads(names));
        names.forEach(name -> heads.putIfAbsent(name, Head.NONE));
        return heads;
    }

    @Override
    public List<String> list(String prefix, String after, int limit) {
        checkPage(limit, prefix, after);
        return query("list spaces", session -> Logs.list(session, prefix, after, limit));
    }

    @Override
    public List<Changed> feed(long after, int limit) {
        checkPage(limit);
        return call("read the feed", ready -> {
            ready.advanceFeed();
            return ready.read(session -> Logs.feed(session, after, limit));
        });
    }

    @InternalApi
    @Override
    public QuietFollower.Backlog backlog(String prefix, long after, long upTo) {
        return call(
                "read the feed",
                ready -> ready.read(session -> Feed.backlog(session, ready.now(), prefix, after, upTo)));
    }

    @InternalApi
    @Override
    public Map<String, Long> reportedAgain(long after, long upTo) {
        return query("read the feed", session -> Feed.reportedAgain(session, after, upTo));
    }

    /** Returns how many of some spaces are in the backlog after a position. Unlike {@link #feed}, it never waits for a writer. */
    long countInBacklog(List<String> spaces, long after) {
        return query("read the feed", session -> Feed.countInBacklog(session, spaces, after));
    }

    @InternalApi
    @Override
    public void reportAgain(String space) {
        call("write the feed", ready -> ready.transaction(session -> Feed.reportAgain(session, ready.now(), space)));
    }

    @Override
    public boolean snapshot(String space, Head head, byte[] data) {
        return snapshot(space, head, data, "", null); // no mark has an empty name
    }

    @InternalApi
    @Override
    public boolean snapshot(String space, Head head, byte[] data, String mark, byte @Nullable [] expected) {
        Store.checkSpace(space);
        return head.position() > 0
                && call("save a snapshot", ready -> ready.snapshot(space, head, data, mark, expected));
    }

    @Override
    public Head delete(String space) {
        Store.checkSpace(space);
        long tag = Feed.tagOfDeletion();
        Head head = call(
                "delete a space", ready -> ready.transaction(session -> Logs.delete(session, ready.now(), space, tag)));
        deleted(space, tag);
        return head;
    }

    @Override
    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    public boolean delete(String space, Head expected, String otherSpace, Map<String, byte @Nullable []> writes) {
        Store.checkSpace(space);
        Store.checkSpace(otherSpace);
        writes.keySet().forEach(Store::checkName);
        long tag = Feed.tagOfDeletion();
        Call<Boolean> deletion = ready -> ready.transaction(session -> {
            if (!Logs.lock(session, space).equals(expected)) {
                return false;
            }
            Logs.writeMarks(session, otherSpace, writes);
            Head _ = Logs.delete(session, ready.now(), space, tag);
            return true;
        });
        boolean isDeleted = call("delete a space", deletion);
        if (isDeleted) {
            deleted(space, tag);
        }
        return isDeleted;
    }

    private void deleted(String space, long tag) {
        Dialect ready = Objects.requireNonNull(dialect.get());
        ready.eraseDeleted();
        ready.announceDeletion(space, tag);
        listeners.changed(space, tag, 0);
    }

    @Override
    public byte @Nullable [] mark(String space, String name) {
        Store.checkSpace(space);
        Store.checkName(name);
        return query("read a mark", session -> Optional.ofNullable(Logs.mark(session, space, name)))
                .orElse(null);
    }

    @Override
    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    public boolean mark(
            String space,
            int generation,
            String name,
            byte @Nullable [] expected,
            Map<String, byte @Nullable []> writes) {
        return mark(space, new Head(generation, 0, 0), name, expected, writes);
    }

    @InternalApi
    @Override
    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    public boolean mark(
            String space, Head head, String name, byte @Nullable [] expected, Map<String, byte @Nullable []> writes) {
        Store.checkSpace(space);
        Store.checkName(name);
        writes.keySet().forEach(Store::checkName);
        return call("write marks", ready -> ready.mark(space, head, name, expected, writes));
    }

    @Override
    public List<Mark> marks(String space, String prefix, String after, int limit) {
        Store.checkSpace(space);
        checkPage(limit, prefix, after);
        return query("list marks", session -> Logs.marks(session, space, prefix, after, limit));
    }

    @Override
    public List<Mark> marksNamed(String name, String afterSpace, int limit) {
        Store.checkName(name);
        checkPage(limit, afterSpace);
        return query("list marks", session -> Logs.marksNamed(session, name, afterSpace, limit));
    }

    @InternalApi
    @Override
    public boolean keepsDeadlines() {
        return true;
    }

    @InternalApi
    @Override
    public List<Mark> marksBetween(String first, String last, int limit) {
        Store.checkName(first);
        Store.checkName(last);
        checkPage(limit);
        return query("search marks", session -> Logs.marksBetween(session, first, last, limit));
    }

    @Override
    public void signal(String space, byte[] data) {
        Store.checkSpace(space);
        if (data.length > MAX_SIGNAL_BYTES) {
            throw new IllegalArgumentException("a signal has at most " + MAX_SIGNAL_BYTES + " bytes");
        }
        listeners.signalled(space, data);
        call("send a signal", ready -> {
            ready.signal(space, data);
            return this;
        });
    }

    @InternalApi
    @Override
    public boolean missesSignals() {
        Receiver present = receiver;
        return !isExclusive() && (present == null || !present.isConnected());
    }

    @Override
    public Subscription listen(Listener listener) {
        Subscription subscription = listeners.add(listener);
        synchronized (this) {
            if (receiver == null && listening != null && !closed) {
                Supplier<Dialect> ready = () -> call("listen", each -> each);
                receiver = new Receiver(
                        ready,
                        listening,
                        listening == connections,
                        notifications,
                        listeners,
                        threadFailure,
                        StallWatchdog.LIMIT,
                        Receiver.PING_INTERVAL);
                receiver.start();
            }
        }
        return subscription;
    }

    @InternalApi
    @Override
    public QuietFollower follow(QuietFollower.Plan plan, Consumer<String> handler) {
        String action = "use the tables of followers";
        TableNames names = call(action, Dialect::followerTables);
        FollowerQueue.Steps steps = new FollowerQueue.Steps() {
            @Override
            public <R> R write(Session.Work<R> work) {
                return call(action, ready -> ready.transaction(work.in(names)));
            }

            @Override
            public <R> R read(Session.Work<R> work) {
                return query(action, work.in(names));
            }
        };
        return QuietFollowing.start(this, call(action, Dialect::database), steps, plan, handler, threadFailure);
    }

    /**
     * Returns the first {@link Error} after which the threads of this store cannot be sure that they work. They listen to other processes, and
     * call the hook {@code onChanged} of editors. A passing lack of heap or threads is not reported.
     *
     * @return the work and its failure; empty while all is well
     * @since 1.4.0
     */
    @Override
    public Optional<String> threadFailure() {
        return threadFailure.get();
    }

    @Override
    public synchronized void close() {
        closed = true;
        listeners.clear();
        if (receiver != null) {
            receiver.close();
        }
        connections.close();
        Dialect known = dialect.get();
        if (known != null) {
            known.close();
        }
    }

    private <R> R query(String action, Session.Work<R> work) {
        return call(action, ready -> ready.read(work));
    }

    private <R> R call(String action, Call<R> call) {
        try {
            Dialect ready = detect();
            if (!checked) {
                Schema.check(ready);
                checked = true;
            }
            return call.on(ready);
        } catch (SQLException failure) {
            throw Failures.of(action, failure);
        }
    }

    private Dialect detect() throws SQLException {
        if (closed) {
            throw new SQLException("the store is closed");
        }
        if (dialect.get() == null) {
            dialect.compareAndSet(null, connections.use(false, this::dialectOf));
        }
        return Objects.requireNonNull(dialect.get());
    }

    private Dialect dialectOf(Session session) throws SQLException {
        String product = session.connection().getMetaData().getDatabaseProductName();
        if (product.equals("SQLite")) {
            SearchPath.checkUnnamed(schema);
            return new Sqlite(connections, session);
        }
        if (product.equals("PostgreSQL")) {
            product = session.text("select version()"); // other databases use its driver
            if (product.startsWith("PostgreSQL ") && !product.contains("-YB-") && !product.contains("Redshift")) {
                return new Postgres(connections, notifications, schema);
            }
        }
        throw new IllegalStateException("crdt-jdbc works with PostgreSQL and SQLite, but the database is " + product
                + ": use one of these, or implement org.crdt4j.spaces.store.Store");
    }

    private static void checkPage(int limit, String... bounds) {
        if (limit < 0) {
            throw new IllegalArgumentException("the limit is negative: " + limit);
        }
        for (String bound : bounds) {
            if (!bound.isEmpty()) {
                Store.checkSpace(bound);
            }
        }
    }
}
