// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.changes;
import static org.crdt4j.jdbc.Fixtures.inBackground;
import static org.crdt4j.jdbc.Fixtures.write;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that wait at the server, for a lock or for a standby. */
@Tag("slow")
final class PostgresWaitsTest {
    private static final String LOCK_NOT_AVAILABLE = "55P03";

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

    @ParameterizedTest
    @CsvSource({
        "'', 27s",
        "&socketTimeout=600, 9min",
        "&options=-c%20lock_timeout=1h, 27s",
        "&options=-c%20lock_timeout=25s, 25s"
    })
    void waitForATable_endsBeforeTheClientGivesUp(String options, String limit) throws SQLException {
        Dialect postgres = new Postgres(new PoolConnections(Fixtures.source(url + options)), new Notifications(), null);

        assertEquals(limit, postgres.read(session -> session.text("select current_setting('lock_timeout')")));
    }

    @Test
    void lockedTable_endsEachKindOfCall_afterTheLowerTimeoutOfTheAdministrator() throws Exception {
        Store store = fixtures.direct(url + "&socketTimeout=3600&options=-c%20lock_timeout=50ms");
        Lease lease = store.lease(LONG);
        Store.Head head = write(lease, "s", "a");
        Session holder = new Session(fixtures.closing(DriverManager.getConnection(url)));
        holder.execute("begin; lock table crdt_space");

        List<Executable> calls = List.of(
                () -> write(lease, "s", "b"),
                () -> write(lease, "s", "c"),
                () -> store.read("s", 0),
                () -> store.heads(List.of("s")),
                () -> store.feed(0, 9),
                () -> store.snapshot("s", head, new byte[1]),
                () -> store.mark("s", 0, "m", null, Map.of("m", new byte[1])),
                () -> store.delete("s"),
                () -> store.lease(LONG));
        for (Executable call : calls) {
            Throwable cause = assertThrows(StoreException.class, call).getCause();
            assertEquals(LOCK_NOT_AVAILABLE, ((SQLException) cause).getSQLState());
        }

        holder.execute("rollback");
        write(lease, "s", "d");
        assertEquals(List.of("a", "d"), changes(store, "s"));
    }

    /** A request has several statements, which the driver sends in other ways with each of these settings. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "prepareThreshold=-1",
                "prepareThreshold=0",
                "prepareThreshold=1",
                "stringtype=unspecified",
                "preferQueryMode=simple",
                "autosave=always"
            })
    void requests_workWithASettingOfTheDriver(String setting) throws FencedException {
        Store store = fixtures.closing(
                JdbcStore.of(fixtures.pool(url + "&" + setting, pool -> {})).createSchema());
        Lease lease = store.lease(LONG);
        for (int round = 1; round <= 7; round++) {
            Store.Head head = write(lease, "s", "a");
            assertEquals(round, head.position());
            assertEquals(Map.of("s", head), store.heads(List.of("s")));
            assertEquals(round, changes(store, "s").size());
            assertEquals(head, store.feed(0, 9).get(0).head());
            assertTrue(store.mark("s", 0, "m" + round, null, Map.of("m" + round, new byte[1])));
        }
        assertTrue(store.snapshot("s", write(lease, "s", "b"), new byte[1]));
    }

    /** The server reports success, with a warning that the setting of this pool would hide. */
    @Test
    void commitWhoseWaitForTheStandbyIsCancelled_isInDoubt() throws FencedException {
        PostgresCluster cluster = fixtures.closing(PostgresCluster.start("fsync=off"));
        String own = cluster.newSchema();
        Store store = fixtures.direct(own + "&options=-c%20client_min_messages=error");
        Lease lease = store.lease(LONG);
        Store.Head head = write(lease, "s", "a");
        cluster.configure("synchronous_standby_names", "absent");

        String waiting = " from pg_stat_activity where wait_event = 'SyncRep'";
        List<Callable<Object>> calls = List.of(
                () -> write(lease, "t", "with its notification"),
                () -> write(lease, "t", "without"),
                () -> store.snapshot("s", head, new byte[1]),
                () -> store.mark("s", 0, "m", null, Map.of("m", new byte[1])),
                () -> store.delete("s"));
        for (Callable<Object> call : calls) {
            Future<Object> outcome = inBackground(call);
            cluster.await("exists (select" + waiting + ")");
            execute(own, "select pg_cancel_backend(pid)" + waiting);

            Throwable failure =
                    assertThrows(ExecutionException.class, outcome::get).getCause();
            assertTrue(
                    failure instanceof StoreException && failure.getMessage().contains("standby"), failure::toString);
        }

        cluster.configure("synchronous_standby_names", "");
        assertEquals(3, write(lease, "t", "again").position());
    }
}
