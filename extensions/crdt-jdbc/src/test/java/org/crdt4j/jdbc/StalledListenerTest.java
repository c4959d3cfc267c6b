// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.bytes;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.platform.Logger;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.threads.ThreadFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The driver has no timeout within a notification, so the store has to end that wait itself. */
@Tag("slow")
final class StalledListenerTest {
    private final Fixtures fixtures = new Fixtures();
    private final String url = PostgresCluster.shared().newSchema();
    private final Store sender = fixtures.direct(url);
    private final HikariDataSource pool = fixtures.pool(
            url + "&socketFactory=" + CuttingSockets.class.getName(), config -> config.setMaximumPoolSize(1));
    private final Heard heard = new Heard();

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    @Test
    void connectionThatStallsWithinANotification_isReplaced() throws SQLException {
        Logged log = fixtures.closing(new Logged());
        startReceiverAndCutItsLine();

        await("signals arrive again", () -> {
            sender.signal("room", bytes("later"));
            return heard.lines.contains("signal room later");
        });

        assertTrue(heard.beginnings.get() > 1, "the listeners are told that they have missed something");
        log.await("has stalled");
    }

    @Test
    void connectionThatStallsWhileTheStoreCloses_leavesThePool() throws SQLException {
        startReceiverAndCutItsLine().close();

        try (Connection next = pool.getConnection();
                Session session = new Session(next)) {
            assertEquals("0", session.text("select count(*) from pg_listening_channels()"));
        }
    }

    @Test
    void onlyTheTimeWithinOneCallCounts() throws SQLException {
        Connection connection = fixtures.closing(source(url).getConnection());
        StallWatchdog watchdog = fixtures.closing(new StallWatchdog(new Session(connection), LONG));

        for (int round = 0; round < 3; round++) {
            assertFalse(
                    watchdog.<Boolean>call(session -> isClosedAfterChecks(20, watchdog, connection)), "a slow call");
            assertFalse(isClosedAfterChecks(100, watchdog, connection), "a slow listener");
        }

        assertTrue(watchdog.<Boolean>call(session -> isClosedAfterChecks(21, watchdog, connection)));
    }

    private static boolean isClosedAfterChecks(int checks, StallWatchdog watchdog, Connection connection)
            throws SQLException {
        for (int check = 0; check < checks; check++) {
            watchdog.check();
        }
        return connection.isClosed();
    }

    private Receiver startReceiverAndCutItsLine() throws SQLException {
        Notifications notifications = new Notifications();
        Dialect postgres = new Postgres(new PoolConnections(source(url)), notifications, null);
        assertTrue(postgres.findTables());
        Listeners listeners = new Listeners();
        listeners.add(heard);
        ThreadFailure failure = new ThreadFailure(Logger.named("test"), "the test", "Fix it");
        Receiver receiver = new Receiver(
                () -> postgres,
                new PoolConnections(pool),
                false,
                notifications,
                listeners,
                failure,
                Duration.ofSeconds(1),
                Receiver.PING_INTERVAL);
        fixtures.closing(receiver::close);
        receiver.start();
        await("the receiver listens", () -> heard.beginnings.get() > 0);
        int cuts = CuttingSockets.CUTS.get();
        await("a notification is cut", () -> {
            sender.signal(CuttingSockets.CUT, bytes(""));
            return CuttingSockets.CUTS.get() > cuts;
        });
        return receiver;
    }
}
