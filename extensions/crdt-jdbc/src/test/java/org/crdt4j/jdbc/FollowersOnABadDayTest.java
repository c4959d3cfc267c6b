// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.inBackground;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.crdt4j.jdbc.FollowerCases.NO_LAG;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/** Followers on PostgreSQL with small pools, locked rows, a standby and a poor encoding. */
@Tag("slow")
@Timeout(600)
final class FollowersOnABadDayTest {
    private static final Duration OFTEN = Duration.ofMillis(20);
    private static final Duration DAY = Duration.ofDays(1);

    private final Fixtures fixtures = new Fixtures();
    private final String url = PostgresCluster.shared().newSchema();
    private final Set<String> handled = ConcurrentHashMap.newKeySet();

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    /* Its timeout is beyond that of the test, so a deadlock cannot resolve itself. */
    private HikariDataSource pool(int size) {
        return fixtures.pool(url, config -> {
            config.setMaximumPoolSize(size);
            config.setConnectionTimeout(DAY.toMillis());
        });
    }

    private Spaces open(Store store) {
        return fixtures.closing(Spaces.builder("shop").store(store).open());
    }

    private static void add(Spaces spaces, String name) {
        Space space = spaces.space(name);
        space.confirm(() -> space.counter("visits").increment()).join();
    }

    private SpaceFollower follow(
            String name, Spaces spaces, DataSource pool, Duration timeout, SpaceFollower.Handler handler) {
        return fixtures.closing(SpaceFollower.builder(name, spaces, pool)
                .prefix("user/")
                .pollEvery(OFTEN)
                .timeout(timeout)
                .start(handler));
    }

    @Test
    @Tag("long")
    void followersAndCatchUps_whoseHandlersLoadAndWriteSpaces_shareTwoConnections() throws Exception {
        HikariDataSource pool = pool(2);
        Spaces spaces = open(JdbcStore.of(pool).createSchema());
        List<SpaceFollower> followers = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e")) {
            followers.add(follow(name, spaces, pool, DAY, (space, connection) -> {
                spaces.space("log/" + name + space.name()).counter("calls").increment();
                handled.add(name + space.name());
            }));
        }
        List<Future<SpaceFollower.Lag>> catchUps = new ArrayList<>();
        for (int user = 0; user < 10; user++) {
            add(spaces, "user/" + user);
            catchUps.add(inBackground(followers.get(user % 2)::catchUp));
        }

        for (Future<SpaceFollower.Lag> each : catchUps) {
            each.get();
        }
        await("all followers have all spaces", () -> handled.size() == 50);
    }

    @Test
    void handlersThatBlock_leaveAConnectionForConfirm() throws InterruptedException {
        HikariDataSource pool = pool(2);
        Spaces spaces = open(JdbcStore.of(pool).createSchema());
        CountDownLatch gate = new CountDownLatch(1);
        for (String name : List.of("a", "b", "c")) {
            follow(name, spaces, pool, DAY, (space, connection) -> {
                handled.add(name);
                gate.await();
            });
        }
        fixtures.closing(gate::countDown);
        add(spaces, "user/ann");
        await("a handler runs", () -> !handled.isEmpty());

        for (int user = 0; user < 20; user++) {
            add(spaces, "user/" + user);
        }

        assertEquals(1, handled.size());
        gate.countDown();
        await("the other followers go on", () -> handled.size() == 3);
    }

    @Test
    @Tag("long")
    void handlers_runTogether_ifThePoolHasRoom() throws InterruptedException {
        HikariDataSource pool = pool(6);
        Spaces spaces = open(JdbcStore.of(pool).createSchema());
        CountDownLatch together = new CountDownLatch(3);
        for (String name : List.of("a", "b", "c")) {
            follow(name, spaces, pool, DAY, (space, connection) -> {
                together.countDown();
                together.await();
            });
        }
        add(spaces, "user/ann");

        together.await();
    }

    @Test
    @Tag("long")
    void onlyConnection_goesBackToTheStore_whenAHandlerWaitsForACommit() {
        HikariDataSource pool = pool(1);
        Spaces spaces = open(JdbcStore.of(pool, source(url)).createSchema());
        add(spaces, "user/ann");
        SpaceFollower follower = follow("gifts", spaces, pool, DAY, (space, connection) -> {
            if (!space.set("cart").contains("gift")) {
                space.<String>set("cart").add("gift");
            }
        });

        await("the follower has caught up", () -> follower.catchUp().equals(NO_LAG));
        assertEquals(
                Set.of("gift"),
                open(fixtures.direct(url)).space("user/ann").set("cart").snapshot());
    }

    @Test
    @Tag("long")
    void lockedRow_delaysOnlyItsSpace_longBeforeTheTimeout() throws SQLException {
        execute(url, "create table visits (space text primary key); insert into visits values ('user/ann')");
        Spaces spaces = open(new MemoryStore());
        add(spaces, "user/ann");
        add(spaces, "user/bob");
        try (Connection forgotten = DriverManager.getConnection(url);
                Session session = new Session(forgotten)) {
            session.execute("begin; update visits set space = space");
            SpaceFollower follower = follow("visits", spaces, pool(2), DAY, (space, connection) -> {
                run(connection, "delete from visits where space = '" + space.name() + "'");
                handled.add(space.name());
            });

            await("only one space is left", () -> follower.lag().failing() == 1 && !handled.isEmpty());
            assertEquals(Set.of("user/bob"), handled);
        }
        await("the space is tried again", () -> handled.contains("user/ann"));
    }

    @Test
    @Tag("long")
    void endlessStatement_isEndedByTheServer_inTheTransactionOfAFramework() {
        Spaces spaces = open(new MemoryStore());
        add(spaces, "user/ann");
        add(spaces, "user/bob");
        SpaceFollower.Transactions framework = new PoolTransactions(pool(2), DAY);
        fixtures.closing(SpaceFollower.builder("visits", spaces, framework)
                .timeout(Duration.ofSeconds(2))
                .start((space, connection) -> {
                    if (space.name().equals("user/ann")) {
                        run(connection, "select pg_sleep(86400)");
                    }
                    handled.add(space.name());
                }));

        await("the other space is handled", () -> handled.contains("user/bob"));
    }

    @Test
    void namesAndFailuresThatTheEncodingLacks_stopNothing() {
        execute(url, "create database latin_reports template template0 encoding 'LATIN1' locale 'C'");
        String latin = url.replace("/postgres?", "/latin_reports?");
        execute(latin, "create schema " + source(url).getCurrentSchema());
        Spaces spaces = open(new MemoryStore());
        Set<String> names = Set.of("user/\u0141\\u0041$1\uD83D\uDE00", "user/Ren\u00e9", "user/\u0141ukasz");
        names.forEach(name -> add(spaces, name));

        SpaceFollower follower = follow("visits", spaces, source(latin), DAY, (space, connection) -> {
            handled.add(space.name());
            if (space.name().endsWith("ukasz")) {
                throw new IllegalStateException("no price for " + space.name());
            }
        });
        SpaceFollower.Lag lag = follower.catchUp();

        assertEquals(names, handled);
        assertEquals(List.of(1L, 1L), List.of(lag.waiting(), lag.failing()));
        assertTrue(value(latin, "select failure from crdt_follower_space").endsWith("user/\\u0141ukasz"));
    }

    @Test
    @Tag("long")
    void connectionsToAStandby_areDropped_andTellNoLag() throws SQLException {
        PostgresCluster primary = fixtures.closing(PostgresCluster.start("fsync=off"));
        String primaryUrl = primary.newSchema();
        execute(primaryUrl, SpaceFollower.schema());
        PostgresCluster standby = fixtures.closing(primary.standby());
        PGSimpleDataSource address = source(primaryUrl);
        HikariDataSource pool = fixtures.closing(new HikariDataSource());
        pool.setDataSource(address);
        pool.setMaximumPoolSize(2);
        Spaces spaces = open(new MemoryStore());
        SpaceFollower follower = follow("visits", spaces, pool, DAY, (space, connection) -> handled.add(space.name()));
        follower.close();

        /* A connection that the pool is still opening would escape the eviction. */
        await("the pool is full", () -> pool.getHikariPoolMXBean().getIdleConnections() == 2);
        address.setUrl(primaryUrl.replace(primary.address(), standby.address()));
        pool.getHikariPoolMXBean().softEvictConnections();
        await("the pool leads to the standby", () -> isOnStandby(pool));
        String refusal = assertThrows(StoreException.class, follower::lag).getMessage();
        assertTrue(refusal.contains("targetServerType=primary"), refusal);
        await("the pool has a connection to the standby again", () -> isOnStandby(pool));

        address.setUrl(primaryUrl);
        add(spaces, "user/ann");
        await("the follower finds the primary", () -> {
            follower.lags().tryToFetch();
            return follower.lags().sample().failure() == null;
        });
        assertEquals(NO_LAG, follower.catchUp());
        assertEquals(Set.of("user/ann"), handled);
    }

    private static boolean isOnStandby(DataSource pool) {
        try (Connection connection = pool.getConnection();
                Session session = new Session(connection)) {
            return session.text("select pg_is_in_recovery()").equals("t");
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Session session = new Session(connection)) {
            session.execute(sql);
        }
    }
}
