// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.jdbc.Fixtures.await;
import static org.crdt4j.jdbc.Fixtures.source;
import static org.crdt4j.jdbc.Fixtures.value;
import static org.crdt4j.jdbc.FollowerCases.NO_LAG;
import static org.crdt4j.jdbc.testing.PostgresCluster.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A process closes its follower and its spaces while PostgreSQL is away and a handler is running. All timeouts have their defaults. */
@Tag("long")
@Timeout(600)
final class FollowerShutdownTest {

    enum Fault {
        OUTAGE,
        FAILOVER,
        FAILOVER_TO_A_LAGGING_STANDBY
    }

    private final Fixtures fixtures = new Fixtures();
    private final List<LostChangesException> losses = new CopyOnWriteArrayList<>();
    private final CountDownLatch inHandler = new CountDownLatch(1);
    private final CountDownLatch handlerMayEnd = new CountDownLatch(1);
    private PostgresCluster primary;
    private PostgresCluster standby;
    private String url;
    private PGSimpleDataSource address;
    private HikariDataSource pool;

    @BeforeEach
    void start() {
        Fixtures.assumePostgres();
        primary = fixtures.closing(PostgresCluster.start("fsync=off"));
        url = primary.newSchema();
        execute(url, "create table carts (space text primary key, items integer not null)");
        address = source(url);
        pool = fixtures.closing(new HikariDataSource());
        pool.setDataSource(address);
    }

    @AfterEach
    void close() {
        handlerMayEnd.countDown();
        fixtures.close();
    }

    private Spaces open() {
        return fixtures.closing(Spaces.builder("shop")
                .store(JdbcStore.of(pool).createSchema())
                .onLost(losses::add)
                .open());
    }

    private SpaceFollower follow(Spaces spaces, SpaceFollower.Handler handler) {
        return fixtures.closing(
                SpaceFollower.builder("carts", spaces, pool).prefix("user/").start(handler));
    }

    private static void add(Space space, String item) {
        space.confirm(() -> space.<String>set("cart").add(item)).join();
    }

    /* The handler for the third item adds a gift, and then waits. */
    private SpaceFollower followUntilTheThirdItem(Spaces spaces) {
        return follow(spaces, (space, connection) -> {
            FollowerCases.copy(space, connection);
            if (space.set("cart").size() == 3) {
                inHandler.countDown();
                handlerMayEnd.await();
                space.<String>set("cart").add("gift");
            }
        });
    }

    private void addStandby(Fault fault) {
        if (fault != Fault.OUTAGE) {
            standby = fixtures.closing(primary.standby());
        }
        if (fault == Fault.FAILOVER) {
            primary.configure("synchronous_standby_names", "*");
            primary.await("exists (select from pg_stat_replication where sync_state = 'sync')");
        } else if (fault == Fault.FAILOVER_TO_A_LAGGING_STANDBY) {
            standby.promote(); // it gets no further commit
        }
    }

    private void bringTheDatabaseBack(Fault fault) {
        if (fault == Fault.OUTAGE) {
            primary.restart();
            return;
        } else if (fault == Fault.FAILOVER) {
            standby.promote();
        }
        url = url.replace(primary.address(), standby.address());
        address.setUrl(url);
    }

    @ParameterizedTest
    @EnumSource
    void allChangesAreStored_andTheNextProcessCompletesTheTable(Fault fault) throws Exception {
        Spaces spaces = open();
        SpaceFollower follower = followUntilTheThirdItem(spaces);
        Space ann = spaces.space("user/ann");
        add(ann, "bread");
        assertEquals(NO_LAG, follower.catchUp());
        addStandby(fault);
        add(ann, "milk");
        assertEquals(NO_LAG, follower.catchUp());
        add(ann, "tea");
        inHandler.await();
        primary.crash();

        FutureTask<Void> closed = new FutureTask<>(() -> {
            follower.close();
            spaces.close();
            return null;
        });
        Thread closing = new Thread(closed);
        closing.start();
        await("closing waits for the handler", () -> closing.getState() == Thread.State.TIMED_WAITING);
        handlerMayEnd.countDown();
        await("the handler has written", () -> spaces.stats().unconfirmed() > 0 || closed.isDone());
        bringTheDatabaseBack(fault);
        closed.get();

        Spaces next = open();
        assertEquals(NO_LAG, follow(next, FollowerCases::copy).catchUp());
        assertEquals(
                Set.of("bread", "milk", "tea", "gift"),
                next.space("user/ann").set("cart").snapshot());
        assertEquals("4", value(url, "select items from carts"));
        assertEquals(List.of(), losses);
    }
}
