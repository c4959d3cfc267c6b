// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.bytes;
import static org.crdt4j.jdbc.Fixtures.changes;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.crdt4j.jdbc.Fixtures.write;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.postgresql.ds.PGSimpleDataSource;

/** A pool may have connections to a standby that lags. Nothing may be read from there. */
@Tag("slow")
final class PostgresStandbyTest {
    private final Fixtures fixtures = new Fixtures();
    private final PostgresCluster primary = Fixtures.clusterToCopy();
    private final String url = primary.newSchema();

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    @Test
    void standby_answersNoCall_andTheMessageAsksForThePrimary() throws FencedException {
        write(fixtures.direct(url).lease(LONG), "s", "a");
        PGSimpleDataSource address = source(url);
        Store store = fixtures.closing(JdbcStore.of(address).createSchema());
        Lease lease = store.lease(LONG);
        String standby = laggingStandby();
        address.setUrl(standby);

        List<Executable> calls = List.of(
                () -> store.read("s", 0),
                () -> store.read("unknown", 0),
                () -> store.heads(List.of("s")),
                () -> store.list("", "", 9),
                () -> store.feed(0, 9),
                () -> store.mark("s", "m"),
                () -> store.marks("s", "", "", 9),
                () -> store.marksNamed("m", "", 9),
                () -> store.mark("s", 0, "m", bytes("other"), Map.of()),
                store::identities,
                () -> store.lease(LONG),
                () -> write(lease, "s", "b"),
                () -> fixtures.direct(standby));
        for (Executable call : calls) {
            String message = assertThrows(StoreException.class, call).getMessage();
            assertTrue(message.contains("targetServerType=primary"), message);
        }
        address.setUrl(url);
        write(lease, "s", "c");
        assertEquals(List.of("a", "c"), changes(store, "s"));
    }

    @Test
    void poolWithConnectionsToAStandby_dropsThem_andNoConfirmedChangeIsLost() throws SQLException {
        fixtures.direct(url);
        PGSimpleDataSource address = source(laggingStandby());
        increment(source(url));
        HikariDataSource pool = fixtures.closing(new HikariDataSource());
        pool.setDataSource(address);
        pool.setMinimumIdle(0);
        try (Connection first = pool.getConnection();
                Connection second = pool.getConnection()) {
            assertNotEquals(first, second);
        }
        address.setPortNumbers(source(url).getPortNumbers());

        increment(pool);

        assertEquals(3, increment(source(url)));
        for (int index = 0; index < 3; index++) {
            Session session = new Session(fixtures.closing(pool.getConnection()));
            assertEquals("f", session.text("select pg_is_in_recovery()"));
        }
    }

    @Test
    @Tag("long")
    void loadThatGetsAConnectionToAStandby_takesAnother() {
        fixtures.direct(url);
        String standby = laggingStandby();
        increment(source(url));
        ThreadLocal<Boolean> getsStandby = ThreadLocal.withInitial(() -> false);
        DataSource mixed = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    String chosen = getsStandby.get() ? standby : url;
                    getsStandby.set(false);
                    return DriverManager.getConnection(chosen);
                });
        try (Spaces spaces = Spaces.builder("shop").store(JdbcStore.of(mixed)).open()) {
            getsStandby.set(true);
            spaces.space("s").counter("n").increment();
        }
        assertEquals(3, increment(source(url)));
    }

    /** Adds one to a counter in a process of its own, and returns the new value. */
    private static long increment(DataSource source) {
        try (Spaces spaces = Spaces.builder("shop").store(JdbcStore.of(source)).open()) {
            Space space = spaces.space("s");
            space.confirm(() -> space.counter("n").increment()).join();
            return space.counter("n").value();
        }
    }

    /** Returns the URL of a standby that has what is stored now, and gets nothing more. */
    private String laggingStandby() {
        PostgresCluster standby = fixtures.closing(primary.standby());
        String address = url.replace(primary.address(), standby.address());
        execute(address, "select pg_wal_replay_pause()");
        await(
                "the standby pauses",
                () -> value(address, "select pg_get_wal_replay_pause_state()").equals("paused"));
        return address;
    }
}
