// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteDataSource;

/** A store or a follower has one schema, whatever the search path is. */
@Tag("slow")
final class PostgresSchemaTest {
    private final Fixtures fixtures = new Fixtures();
    private final String url = PostgresCluster.shared().newSchema();
    private final String otherUrl = PostgresCluster.shared().newSchema();
    private final String schema = source(url).getCurrentSchema();
    private final String other = source(otherUrl).getCurrentSchema();
    private final String otherFirst = otherUrl + "," + schema;

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    /** The search path leads to no tables, so a statement with a bare name would fail. */
    @TestFactory
    @Tag("long")
    Stream<DynamicTest> lawsHold_inASchemaOutsideThePath_whoseNameNeedsQuotes() {
        AtomicInteger count = new AtomicInteger();
        return Fixtures.laws(() -> {
            String name = "A'b\\\"; crdt_space ? {d} $1 -- " + count.incrementAndGet();
            execute(url, "create schema \"" + name.replace("\"", "\"\"") + "\"");
            return fixtures.closing(JdbcStore.of(fixtures.pool(url, config -> {}))
                    .inSchema(name)
                    .createSchema());
        });
    }

    @Test
    void store_keepsTheTablesThatItFoundFirst_whenThePoolChangesThePath() {
        execute(url, Database.POSTGRESQL.schema());
        execute(otherUrl, Database.POSTGRESQL.schema());
        PGSimpleDataSource pool = source(url);
        Spaces spaces = open(JdbcStore.of(pool));
        add(spaces, "ann", "milk");

        pool.setCurrentSchema(other);
        add(spaces, "ann", "tea");
        add(spaces, "bob", "tea");

        assertEquals(List.of("ann", "bob"), spaces.list("", "", 9));
        assertEquals(
                Set.of("milk", "tea"),
                open(fixtures.direct(url)).space("ann").set("cart").snapshot());
        assertEquals("0", value(otherUrl, "select count(*) from crdt_space where pos > 0"));
    }

    @Test
    void tenants_haveTablesOfTheirOwn_onOnePool() {
        PGSimpleDataSource pool = source(url);
        add(open(JdbcStore.of(pool).inSchema(schema).createSchema()), "ann", "milk");
        add(open(JdbcStore.of(pool).inSchema(other).createSchema()), "bob", "tea");

        assertEquals("ann", value(url, "select string_agg(space, ',') from crdt_space where pos > 0"));
        assertEquals("bob", value(otherUrl, "select string_agg(space, ',') from crdt_space where pos > 0"));
    }

    @Test
    @Tag("long")
    void followersOfTenants_keepTheirOwnProgress_inOneSchemaOrInTheirOwn() {
        Spaces first = open(JdbcStore.of(source(url)).inSchema(schema).createSchema());
        Spaces second = open(JdbcStore.of(source(url)).inSchema(other).createSchema());
        add(first, "ann", "milk");
        add(second, "bob", "tea");

        assertEquals(List.of("bob"), follow(second, url, builder -> builder));
        assertEquals(List.of("ann"), follow(first, url, builder -> builder.inSchema(schema)));
        assertEquals(List.of("bob"), follow(second, url, builder -> builder.inSchema(other)));
    }

    @Test
    void namesThatCannotWork_areRefused() {
        assertThrows(
                IllegalArgumentException.class, () -> JdbcStore.of(source(url)).inSchema(""));
        assertThrows(
                IllegalArgumentException.class, () -> JdbcStore.of(source(url)).inSchema("x".repeat(64)));
        assertThrows(IllegalStateException.class, () -> fixtures.direct(url).inSchema(other));
        JdbcStore missing = JdbcStore.of(source(url)).inSchema("missing");
        assertTrue(assertThrows(IllegalStateException.class, missing::createSchema)
                .getMessage()
                .contains("no schema 'missing'"));
        SQLiteDataSource sqlite = new SQLiteDataSource();
        assertThrows(IllegalStateException.class, JdbcStore.of(sqlite).inSchema("main")::createSchema);
    }

    @Test
    void follower_keepsItsProgressInTheTablesOfAMigration() {
        execute(url, SpaceFollower.schema());
        Spaces spaces = open(new MemoryStore());
        add(spaces, "ann", "milk");

        assertEquals(List.of("ann"), follow(spaces, url, builder -> builder));
        assertEquals(List.of(), follow(spaces, otherFirst, builder -> builder));
    }

    @Test
    void follower_asksForTheSchema_ifAFollowerHasCreatedTablesInALaterOne() {
        Spaces spaces = open(new MemoryStore());
        add(spaces, "ann", "milk");
        assertEquals(List.of("ann"), follow(spaces, url, builder -> builder));

        assertThrows(IllegalStateException.class, () -> follow(spaces, otherFirst, builder -> builder));

        assertEquals(List.of(), follow(spaces, otherFirst, builder -> builder.inSchema(schema)));
        assertEquals(List.of("ann"), follow(spaces, otherFirst, builder -> builder.inSchema(other)));
    }

    @Test
    void follower_leavesTheFollowersOfAnotherStoreAlone() {
        execute(url, Database.POSTGRESQL.schema() + SpaceFollower.schema());
        Spaces spaces = open(fixtures.direct(otherUrl));
        add(spaces, "ann", "milk");

        assertEquals(List.of("ann"), follow(spaces, otherFirst, builder -> builder));
        assertEquals("0", value(url, "select count(*) from crdt_follower"));
    }

    @Test
    void handlerThatChangesThePath_doesNotMoveItsFollower() {
        execute(otherUrl, SpaceFollower.schema());
        Spaces spaces = open(new MemoryStore());
        add(spaces, "ann", "milk");
        SpaceFollower follower =
                fixtures.closing(SpaceFollower.builder("carts", spaces, fixtures.pool(url, config -> {}))
                        .start((space, connection) -> {
                            try (Statement statement = connection.createStatement()) {
                                statement.execute("set search_path = " + other);
                            }
                        }));

        assertEquals(FollowerCases.NO_LAG, follower.catchUp());
        assertEquals("0", value(url, "select count(*) from crdt_follower_space"));
    }

    private Spaces open(Store store) {
        return fixtures.closing(Spaces.builder("shop").store(store).open());
    }

    private static void add(Spaces spaces, String name, String item) {
        Space space = spaces.space(name);
        space.confirm(() -> space.<String>set("cart").add(item)).join();
    }

    /** Returns the spaces for which a follower is called until it has caught up. */
    private static List<String> follow(Spaces spaces, String address, UnaryOperator<SpaceFollower.Builder> settings) {
        List<String> calls = new CopyOnWriteArrayList<>();
        try (SpaceFollower follower = settings.apply(SpaceFollower.builder("carts", spaces, source(address)))
                .start((space, connection) -> calls.add(space.name()))) {
            follower.catchUp();
        }
        return calls;
    }
}
