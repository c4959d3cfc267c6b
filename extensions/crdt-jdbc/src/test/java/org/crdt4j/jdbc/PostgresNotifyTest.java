// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.bytes;
import static org.crdt4j.jdbc.Fixtures.changes;
import static org.crdt4j.jdbc.Fixtures.inBackground;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.crdt4j.jdbc.Fixtures.write;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.platform.Logger;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.threads.ThreadFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Notifications are only hints. They must neither delay nor fail a commit, and their absence is reported. */
@Tag("slow")
final class PostgresNotifyTest {
    private final Fixtures fixtures = new Fixtures();
    private final String url = PostgresCluster.shared().newSchema();

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    @Test
    @Tag("long")
    void commitsOfSeveralProcesses_waitForTheStandbyTogether() throws Exception {
        PostgresCluster cluster = fixtures.closing(PostgresCluster.start("fsync=off"));
        String own = cluster.newSchema();
        Store store = fixtures.direct(own);
        Heard heard = Heard.on(fixtures.direct(own));
        List<Lease> leases = List.of(store.lease(LONG), store.lease(LONG), store.lease(LONG));
        write(leases.get(0), "first", "a");
        cluster.configure("synchronous_standby_names", "absent");
        List<Future<Head>> commits = new ArrayList<>();
        for (Lease lease : leases) {
            commits.add(inBackground(() -> write(lease, "of " + lease.identity(), "a")));
        }
        commits.add(inBackground(() -> store.delete("first")));

        String waiting = "select count(*) from pg_stat_activity where wait_event = 'SyncRep'";
        await("all commits wait for the standby", () -> value(own, waiting).equals("4"));
        store.signal("room", bytes("meanwhile"));
        heard.await("signal room meanwhile");
        assertEquals(List.of("changed first", "signal room meanwhile"), heard.lines);

        cluster.configure("synchronous_standby_names", "");
        for (Future<Head> commit : commits) {
            commit.get();
        }
        leases.forEach(lease -> heard.await("changed of " + lease.identity()));
    }

    @Test
    void halfFullQueue_getsNoNotifications_andCommitsGoOn() throws FencedException {
        Logged log = fixtures.closing(new Logged());
        execute(
                url,
                "create table queue (usage float8); insert into queue values (0); create function"
                        + " pg_notification_queue_usage() returns float8 language sql as 'select usage from queue'");
        Store store = fixtures.direct(url + ",pg_catalog");
        Heard heard = Heard.on(fixtures.direct(url));
        Lease lease = store.lease(LONG);
        write(lease, "before", "a");
        execute(url, "update queue set usage = 1");

        write(lease, "s", "a");
        write(lease, "s", "b");
        store.signal("room", bytes("dropped"));
        store.delete("t");

        execute(url, "update queue set usage = 0");
        write(lease, "after", "a");
        heard.await("changed after");
        assertEquals(List.of("changed before", "changed after"), heard.lines);
        assertEquals(List.of("a", "b"), changes(store, "s"));
        assertEquals(1, log.count("queue of notifications is half full"));
    }

    @Test
    void notifyThatFails_leavesAtMostOneCommitInDoubt() throws FencedException {
        execute(
                url,
                "create table broken (); create function pg_notify(text, text) returns void language plpgsql as"
                        + " $$ begin assert not exists (select from broken); end $$");
        Store store = fixtures.pooled(url + ",pg_catalog");
        Lease lease = store.lease(LONG);
        write(lease, "s", "a");
        execute(url, "insert into broken default values");

        assertThrows(StoreException.class, () -> write(lease, "s", "b"));
        write(lease, "s", "c");
        write(lease, "s", "d");
        write(fixtures.direct(url + ",pg_catalog").lease(LONG), "s", "e");

        assertEquals(List.of("a", "b", "c", "d", "e"), changes(store, "s"));
        assertEquals(1, store.delete("s").generation());
    }

    @Test
    @Tag("long")
    void listeningThatCannotConnect_isReportedOnce_andSoIsItsRecovery() {
        Logged log = fixtures.closing(new Logged());
        PGSimpleDataSource direct = source(url.replace("/postgres?", "/unknown?"));
        AtomicInteger attempts = new AtomicInteger();
        DataSource counted = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (attempts.incrementAndGet() == 4) {
                        direct.setUrl(url);
                    }
                    return direct.getConnection();
                });

        Heard.on(fixtures.closing(JdbcStore.of(source(url), counted).createSchema()));

        assertEquals(1, log.count("cannot listen"));
        log.await("listens to other processes again");
    }

    @Test
    void probeThatDoesNotArrive_isReportedAtTheNextPing() throws SQLException {
        Logged log = fixtures.closing(new Logged());
        execute(url, "create database unrelated");
        fixtures.direct(url);
        Notifications notifications = new Notifications();
        Dialect postgres = new Postgres(new PoolConnections(source(url)), notifications, null);
        assertTrue(postgres.findTables());
        Receiver receiver = new Receiver(
                () -> postgres,
                new PoolConnections(source(url.replace("/postgres?", "/unrelated?"))),
                false,
                notifications,
                new Listeners(),
                new ThreadFailure(Logger.named("test"), "the test", "Fix it"),
                StallWatchdog.LIMIT,
                Duration.ZERO);
        fixtures.closing(receiver::close);

        receiver.start();

        log.await("receives no notifications");
    }

    /** It waits for the first ping of a store. */
    @Test
    @Tag("long")
    void listeningToAnotherDatabase_isReported() {
        Logged log = fixtures.closing(new Logged());
        execute(url, "create database elsewhere");
        DataSource direct = source(url.replace("/postgres?", "/elsewhere?"));

        Heard.on(fixtures.closing(JdbcStore.of(source(url), direct).createSchema()));

        log.await("receives no notifications");
    }

    @Test
    void pausesBeforeListeningAgain_growUntilASuccess() {
        ListeningPauses pauses = new ListeningPauses();
        assertEquals(List.of(5_000L, 10_000L), List.of(pauses.afterYielding(), pauses.afterYielding()));
        assertEquals(List.of(200L, 400L), List.of(pauses.afterFailure(), pauses.afterFailure()));
        pauses.connected();
        assertEquals(200, pauses.afterFailure());
        assertEquals(20_000, pauses.afterYielding(), "a pool of one connection always gives it at first");
        pauses.poolHadSpare();
        assertEquals(5_000, pauses.afterYielding());
    }
}
