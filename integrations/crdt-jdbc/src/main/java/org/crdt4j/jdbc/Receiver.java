// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** Holds a connection that listens to the other processes, and takes a new one when it breaks. */
final class Receiver {
    private static final int STEP_MILLIS = 200;
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long FIRST_YIELD_MILLIS = 5_000;
    private static final long LONGEST_YIELD_MILLIS = 600_000;

    private enum End {
        CLOSED,
        POOLER,
        NEEDED
    }

    private final Supplier<Dialect> dialect;
    private final PoolConnections source;
    private final boolean shared;
    private final Notifications notifications;
    private final Listeners listeners;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "crdt4j-jdbc-listen");
    private volatile boolean connected;

    /** With {@code shared}, the store takes its other connections from the same source. */
    Receiver(
            Supplier<Dialect> dialect,
            PoolConnections source,
            boolean shared,
            Notifications notifications,
            Listeners listeners) {
        this.dialect = dialect;
        this.source = source;
        this.shared = shared;
        this.notifications = notifications;
        this.listeners = listeners;
    }

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** Waits briefly until the connection is back in the pool, which the application is likely to close next. */
    void close() {
        closing.countDown();
        try {
            if (connected && Thread.currentThread() != thread) {
                thread.join(10L * STEP_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        long yieldMillis = FIRST_YIELD_MILLIS;
        long retryMillis = STEP_MILLIS;
        for (long pause = 0; !isClosedWithin(pause); ) {
            try {
                if (!(dialect.get() instanceof Postgres postgres)
                        || source.use(false, session -> listen(postgres, session)) != End.NEEDED) {
                    listeners.listening(); // to this process, which is all that is left
                    return;
                }
                Listeners.LOG.log(
                        yieldMillis == FIRST_YIELD_MILLIS ? Level.WARNING : Level.DEBUG,
                        "The pool has no connection to spare for listening, so changes of other processes arrive late, and their"
                                + " signals not at all. Enlarge it, or use JdbcStore.of(pool, listening).");
                pause = yieldMillis;
                yieldMillis = Math.min(2 * yieldMillis, LONGEST_YIELD_MILLIS);
            } catch (SQLException | RuntimeException failure) {
                Listeners.LOG.log(Level.DEBUG, "cannot listen, and will try again", failure);
                retryMillis = connected ? STEP_MILLIS : Math.min(2 * retryMillis, 10L * STEP_MILLIS);
                pause = retryMillis;
            } finally {
                connected = false;
            }
        }
    }

    private End listen(Postgres postgres, Session session) throws SQLException {
        PGConnection connection = session.connection().unwrap(PGConnection.class);
        // A pooler makes up the process number. LISTEN would stay on a connection that it then gives to others.
        if (shared && !session.text("select pg_backend_pid()").equals(String.valueOf(connection.getBackendPID()))) {
            Listeners.LOG.log(
                    Level.WARNING,
                    "The connections go through a pooler such as PgBouncer, so changes of other processes arrive late, and their"
                            + " signals not at all. Give a direct DataSource to JdbcStore.of(pool, listening).");
            return End.POOLER;
        }
        String channel = postgres.channel(session);
        session.execute("listen " + channel);
        connected = true;
        try {
            listeners.listening();
            return receive(session, connection, channel);
        } finally {
            session.execute("unlisten " + channel); // if the connection is broken, this tells the pool
            connection.getNotifications();
        }
    }

    private End receive(Session session, PGConnection connection, String channel) throws SQLException {
        long pinged = System.nanoTime();
        long flowed = pinged;
        long served = source.served();
        while (closing.getCount() > 0) {
            PGNotification[] arrived = connection.getNotifications(STEP_MILLIS);
            for (int index = 0; arrived != null && index < arrived.length; index++) {
                if (arrived[index].getName().equals(channel)) {
                    notifications.receive(arrived[index].getParameter(), listeners);
                }
            }
            long now = System.nanoTime();
            if (!source.isAwaited() || source.served() != served) {
                flowed = now;
                served = source.served();
            } else if (now - flowed > TimeUnit.MILLISECONDS.toNanos(5L * STEP_MILLIS)) {
                return End.NEEDED;
            }
            if (now - pinged > PING_NANOS) { // a server that has vanished is as silent as an idle one
                session.execute("select 1");
                pinged = now;
            }
        }
        return End.CLOSED;
    }

    private boolean isClosedWithin(long millis) {
        try {
            return closing.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            return true;
        }
    }
}
