// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.LONG;
import static org.crdt4j.jdbc.Fixtures.bytes;
import static org.crdt4j.jdbc.Fixtures.changes;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.write;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.Store.Log;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Search paths, rights and limits of PostgreSQL as operators and managed services set them up. */
@Tag("slow")
final class PostgresSetupsTest {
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
    void applicationWhoseSearchPathGoesOnToAnother_hasToNameItsSchema() throws FencedException {
        write(fixtures.direct(url).lease(LONG), "s", "of the first");
        String second = PostgresCluster.shared().newSchema();
        String both = second + "," + schema();
        Store withoutCreating = fixtures.closing(JdbcStore.of(source(both)));
        assertEquals(List.of("of the first"), changes(withoutCreating, "s"));

        String refusal = assertThrows(IllegalStateException.class, () -> fixtures.direct(both))
                .getMessage();
        assertTrue(refusal.contains("inSchema(\"" + schema() + "\")"), refusal);
        JdbcStore first = fixtures.closing(JdbcStore.of(source(both)).inSchema(schema()));
        assertEquals(List.of("of the first"), changes(first.createSchema(), "s"));
        JdbcStore own = JdbcStore.of(source(both)).inSchema(source(second).getCurrentSchema());
        write(fixtures.closing(own).createSchema().lease(LONG), "s", "of the second");

        assertEquals(List.of("of the second"), changes(fixtures.direct(both), "s"));
        assertEquals(List.of("of the first"), changes(fixtures.direct(url), "s"));
    }

    @Test
    void tablesOfAnEarlierReleaseInALaterSchema_stayInUse() throws FencedException {
        execute(url, Database.POSTGRESQL.schema());
        String both = PostgresCluster.shared().newSchema() + "," + schema();
        write(fixtures.closing(JdbcStore.of(source(both))).lease(LONG), "s", "stored before the upgrade");

        assertEquals(List.of("stored before the upgrade"), changes(fixtures.direct(both), "s"));
    }

    @Test
    void userWhoMayNotCreateTables_findsThoseOfAMigrationInTheSearchPath() throws FencedException {
        write(fixtures.direct(url).lease(LONG), "s", "a");
        execute(
                url,
                "create role migrated; grant usage on schema " + schema() + " to migrated;"
                        + " grant all on all tables in schema " + schema() + " to migrated");
        String path = url.replace("currentSchema=", "currentSchema=public,") + "&options=-c%20role=migrated";
        execute(url, "revoke create on schema public from public");
        assertEquals(List.of("a"), changes(fixtures.direct(path), "s"));
    }

    @Test
    void serviceWithoutWalFunctions_storesChanges_andNoticesAFailover() throws FencedException {
        PostgresCluster primary = Fixtures.clusterToCopy();
        String own = primary.newSchema();
        refuseWalFunctions(own);
        PGSimpleDataSource address = source(own + ",pg_catalog");
        Store store = fixtures.closing(JdbcStore.of(address).createSchema());
        Lease first = store.lease(LONG);
        write(first, "s", "a");
        first.release();
        Lease second = store.lease(LONG);
        assertEquals(first.identity(), second.identity());
        write(second, "s", "b");
        PostgresCluster standby = fixtures.closing(primary.standby());
        standby.promote();

        address.setUrl(own.replace(primary.address(), standby.address()) + ",pg_catalog");

        assertTrue(assertThrows(FencedException.class, () -> write(second, "s", "late"))
                .restored());
        assertNotEquals(second.identity(), store.lease(LONG).identity());
        assertEquals(List.of("a", "b"), changes(store, "s"));
    }

    @Test
    void walFunctionsThatAreWithdrawn_endTheLease_andTheNextOneWorks() throws FencedException {
        Store store = fixtures.direct(url + ",pg_catalog");
        Lease lease = store.lease(LONG);
        write(lease, "s", "a");
        refuseWalFunctions(url);
        assertThrows(FencedException.class, () -> write(lease, "s", "late"));
        write(store.lease(LONG), "s", "b");
        assertEquals(List.of("a", "b"), changes(store, "s"));
    }

    @Test
    @Tag("long")
    void readInParts_givesWhatAPlainReadGives() throws Exception {
        Store store = fixtures.direct(url);
        Lease lease = store.lease(LONG);
        byte[] twoParts = new byte[(32 << 20) + 5];
        new SplittableRandom(1).nextBytes(twoParts);
        byte[] exactlyOnePart = new byte[32 << 20];
        store.snapshot("s", write(lease, "s", "a"), twoParts);
        lease.append(List.of(
                new Append("s", 0, List.of(new Change("ann", exactlyOnePart), new Change("", bytes(""))))));
        Head head = write(lease, "s", "last");

        Log log = new PoolConnections(source(url)).use(false, session -> Logs.readInParts(session, "s", 0));

        assertEquals(head, log.head());
        assertArrayEquals(twoParts, log.snapshot().data());
        assertEquals(
                List.of("ann", "", "test"),
                log.entries().stream().map(Store.Entry::author).toList());
        assertArrayEquals(exactlyOnePart, log.entries().get(0).data());
        assertArrayEquals(bytes(""), log.entries().get(1).data());
        assertArrayEquals(bytes("last"), log.entries().get(2).data());
    }

    /** Needs 2 GiB of heap. */
    @Tag("long")
    @Tag("scale-4")
    @Test
    void snapshotThatIsTooLargeForOneRow_isRead() throws FencedException {
        Store store = fixtures.direct(url);
        store.snapshot("s", write(store.lease(LONG), "s", "a"), bytes("A"));
        execute(url, "update crdt_snapshot set data = convert_to(repeat('0123456789', 53700000), 'UTF8')");

        byte[] data = store.read("s", 0).snapshot().data();

        assertEquals(537_000_000, data.length);
        for (int index = 0; index < data.length; index += 999_983) {
            assertEquals('0' + index % 10, data[index]);
        }
    }

    @Test
    void markThatCouldNotBeRead_isRefused() {
        Store store = fixtures.direct(url);
        Map<String, byte[]> marks = Map.of("m", new byte[500_000_001]);
        assertThrows(IllegalArgumentException.class, () -> store.mark("s", 0, "m", null, marks));
        assertThrows(
                IllegalArgumentException.class,
                () -> store.lease(LONG).append(List.of(new Append("s", 0, List.of(), marks))));
        assertEquals(List.of(), store.marks("s", "", "", 9));
    }

    /** Hides a function behind one that fails, for connections that name {@code pg_catalog} last. */
    private static void refuseWalFunctions(String url) {
        execute(
                url,
                "create function pg_current_wal_lsn() returns pg_lsn language plpgsql as"
                        + " $$ begin raise object_not_in_prerequisite_state; end $$");
    }

    private String schema() {
        return source(url).getCurrentSchema();
    }
}
