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
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Changed;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class PostgresTest {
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
    void missingTables_areNamed_andThePrintedSchemaWillDo() throws FencedException {
        Store store = fixtures.closing(JdbcStore.of(source(url)));
        String message = assertThrows(IllegalStateException.class, () -> store.lease(LONG))
                .getMessage();
        assertTrue(message.contains("createSchema()") && message.contains("Database.POSTGRESQL.schema()"), message);
        execute(url, Database.POSTGRESQL.schema());
        assertEquals(1, write(store.lease(LONG), "s", "a").position());
    }

    @Test
    void userWhoMayOnlyReadAndWriteTheTables_isEnough() throws FencedException {
        fixtures.direct(url);
        String schema = source(url).getCurrentSchema();
        execute(
                url,
                "create role plain; grant usage on schema " + schema + " to plain;"
                        + " grant select, insert, update, delete on all tables in schema " + schema + " to plain");
        Store store = fixtures.listening(url + "&options=-c%20role=plain");
        Heard heard = Heard.on(store);
        Lease lease = store.lease(LONG);
        assertTrue(store.snapshot("s", write(lease, "s", "a"), bytes("A")));
        assertEquals(1, store.feed(0, 9).size());
        lease.release();
        fixtures.direct(url).delete("t");
        heard.await("changed t");
    }

    @Test
    void tables_areCreatedOnce_whenAnotherProcessIsCreatingThem() throws Exception {
        List<Future<JdbcStore>> others = new ArrayList<>();
        DataSource slow = Intercepted.beforeCommit(source(url), () -> {
            others.add(inBackground(
                    () -> fixtures.direct(url + "&options=-c%20default_transaction_isolation=serializable")));
            awaitBlocked(1);
        });
        fixtures.closing(JdbcStore.of(slow)).createSchema();
        assertEquals(Set.of(), others.get(0).get().identities());
        assertEquals("1", value(url, "select count(*) from crdt_store"));
    }

    @Test
    void laterSchema_isUsedOnlyIfItSaysSo() {
        fixtures.direct(url);
        execute(url, "update crdt_store set version = 2");
        assertEquals(Set.of(), fixtures.direct(url).identities());
        execute(url, "update crdt_store set compatible = 2");
        String message = assertThrows(IllegalStateException.class, () -> fixtures.direct(url))
                .getMessage();
        assertTrue(message.contains("version 2"), message);
    }

    @Test
    void databaseThatCannotKeepAllNames_isRefused() {
        execute(url, "create database latin template template0 encoding 'LATIN1'");
        String latin = url.replace("/postgres?", "/latin?");
        assertTrue(assertThrows(IllegalStateException.class, () -> fixtures.direct(latin))
                .getMessage()
                .contains("LATIN1"));
    }

    @Test
    void commitAndLoad_takeOneRoundTripEach() throws FencedException {
        String counted = url + "&socketFactory=" + CountingSockets.class.getName();
        Store store = fixtures.closing(JdbcStore.of(onlyConnection(counted)).createSchema());
        Lease lease = store.lease(LONG);
        write(lease, "s", "first");
        int before = CountingSockets.FLUSHES.get();
        for (int round = 0; round < 10; round++) {
            write(lease, "s", "a");
            store.read("s", 0);
        }
        assertEquals(20, CountingSockets.FLUSHES.get() - before);
    }

    @Test
    void connection_goesBackAsItCame_andCommitsWaitForTheDisk() throws Exception {
        DataSource pool = onlyConnection(url + "&options=-c%20synchronous_commit=off");
        Connection connection = pool.getConnection();
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setAutoCommit(false);
        Store store = fixtures.closing(JdbcStore.of(pool).createSchema());
        execute(url, """
                create function durable() returns trigger language plpgsql as
                $$ begin assert current_setting('synchronous_commit') = 'on'; return null; end $$;
                create constraint trigger durable after insert or update on crdt_space
                initially deferred for each row execute function durable()
                """);
        assertTrue(store.snapshot("s", write(store.lease(LONG), "s", "a"), bytes("A")));
        assertTrue(store.mark("s", 0, "m", null, Map.of("m", bytes("v"))));
        assertEquals(1, store.feed(0, 9).size());
        store.delete("s");

        assertEquals("1", value(url, "select generation from crdt_space"));
        assertFalse(connection.getAutoCommit());
        assertEquals(0, connection.getNetworkTimeout());
        try (Session session = new Session(connection)) {
            assertEquals(
                    "repeatable read off 0 0",
                    session.text(
                            "select concat_ws(' ', current_setting('transaction_isolation'), current_setting('synchronous_commit'),"
                                    + " current_setting('lock_timeout'), current_setting('idle_in_transaction_session_timeout'))"));
        }
    }

    @Test
    void otherProcesses_hearOfLargeBatchesAndSignals_butOtherSchemasDoNot() throws FencedException {
        Store sender = fixtures.listening(url);
        Heard own = Heard.on(sender);
        Heard other = Heard.on(fixtures.pooled(url));
        String foreignUrl = PostgresCluster.shared().newSchema();
        Heard foreign = Heard.on(fixtures.pooled(foreignUrl));
        List<String> names = IntStream.range(0, 100)
                .mapToObj(n -> n + " '; \"" + "\uD83D\uDE00\u20ac".repeat(60))
                .toList();
        sender.lease(LONG)
                .append(names.stream()
                        .map(name -> new Append(name, 0, List.of(new Change("", bytes("x")))))
                        .toList());
        String signal = "\0".repeat(Store.MAX_SIGNAL_BYTES);
        sender.signal("room", bytes(signal));
        sender.signal("room", bytes(""));
        sender.delete("gone");
        fixtures.direct(foreignUrl).signal("last", bytes("word"));
        fixtures.direct(url).signal("last", bytes("word"));

        List<String> expected =
                new ArrayList<>(names.stream().map(name -> "changed " + name).toList());
        Collections.addAll(expected, "signal room " + signal, "signal room ", "changed gone", "signal last word");
        Stream.of(own, other, foreign).forEach(heard -> heard.await("signal last word"));
        assertEquals(expected, other.lines);
        assertEquals(expected, own.lines);
        assertEquals(List.of("signal last word"), foreign.lines);
    }

    @Test
    void malformedNotifications_andFailingListeners_disturbNobody() throws FencedException {
        Store store = fixtures.pooled(url);
        store.listen((space, tag, writer) -> {
            throw new IllegalStateException("expected by the test");
        });
        Heard heard = Heard.on(store);
        assertEquals(1, write(store.lease(LONG), "s", "a").position());
        Notifications notifications = new Notifications();
        for (String payload : List.of(
                "", "a b c d", "x 1 2 rest", "x 0 1 changed\nno\n1\ns", "x 0 1 signal\ns\n!", "x 0 1 future\n")) {
            notifications.receive(payload, heard);
        }
        assertEquals(List.of("changed s"), heard.lines);
    }

    @Test
    void feed_hasACommitThatBeganEarlierAndEndedLater() throws Exception {
        Store store = fixtures.pooled(url);
        Lease lease = store.lease(LONG);
        List<Changed> first = new ArrayList<>();
        Store late = fixtures.closing(JdbcStore.of(Intercepted.beforeCommit(source(url), () -> {
            assertDoesNotThrow(() -> write(lease, "quick", "a"));
            first.addAll(store.feed(0, 9));
        })));
        late.delete("late");
        assertEquals(List.of("quick"), first.stream().map(Changed::space).toList());
        assertEquals(
                List.of("late"),
                store.feed(first.get(0).position(), 9).stream()
                        .map(Changed::space)
                        .toList());
    }

    @Test
    void writesThatWaitedForADeletion_areRefused() throws Exception {
        Store store = fixtures.pooled(url);
        Lease lease = store.lease(LONG);
        Head head = write(lease, "s", "a");
        List<Future<Boolean>> writes = new ArrayList<>();
        fixtures.closing(JdbcStore.of(Intercepted.beforeCommit(source(url), () -> {
                    writes.add(inBackground(() -> store.snapshot("s", head, bytes("A"))));
                    writes.add(inBackground(() -> store.mark("s", 0, "m", null, Map.of("m", bytes("v")))));
                    writes.add(inBackground(() -> write(lease, "s", "b") != null));
                    awaitBlocked(3);
                })))
                .delete("s");
        for (Future<Boolean> each : writes) {
            assertFalse(each.get());
        }
        assertEquals(
                "0",
                value(
                        url,
                        "select count(*) from (select 1 from crdt_change union all select 1 from crdt_snapshot"
                                + " union all select 1 from crdt_mark where space <> '') kept"));
    }

    @Test
    void attemptThatWasOvertaken_writesNothing_andFencesNobody() throws Exception {
        Store store = fixtures.pooled(url);
        Lease lease = store.lease(LONG);
        write(lease, "s", "a");
        write(lease, "s", "b");
        long holderToken = Long.parseLong(value(url, "select life from crdt_identity"));
        Dialect delayed = new Postgres(new PoolConnections(source(url)), new Notifications(), null);
        List<Append> batch = List.of(new Append("s", 0, List.of(new Change("", bytes("late")))));
        assertNull(delayed.append(
                new Dialect.Claim(lease.identity(), holderToken, value(url, "select lineage from crdt_identity"), 0, 1),
                batch,
                7));
        write(lease, "s", "c");
        assertEquals(List.of("a", "b", "c"), changes(store, "s"));
    }

    private void awaitBlocked(int count) {
        await(
                "statements wait",
                () -> Integer.parseInt(value(url, "select count(*) from pg_locks where not granted")) >= count);
    }

    /** A pool that neither checks nor resets its one connection. */
    private DataSource onlyConnection(String address) {
        Connection real = fixtures.closing(assertDoesNotThrow(() -> DriverManager.getConnection(address)));
        ClassLoader loader = getClass().getClassLoader();
        Object kept = Proxy.newProxyInstance(
                loader,
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> method.getName().equals("close") ? null : method.invoke(real, arguments));
        return (DataSource)
                Proxy.newProxyInstance(loader, new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> kept);
    }
}
