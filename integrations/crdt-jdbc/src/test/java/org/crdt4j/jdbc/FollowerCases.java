// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.crdt4j.jdbc.SpaceFollower.Lag;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a follower does in each database. The spaces and the view are in the same one. */
abstract class FollowerCases {
    static final Lag NO_LAG = new Lag(0, 0, Duration.ZERO);

    final Fixtures fixtures = new Fixtures();
    DataSource database;
    Spaces spaces;

    abstract DataSource newDatabase();

    @BeforeEach
    void open() throws SQLException {
        database = newDatabase();
        execute("create table carts (space text primary key, items integer not null)");
        spaces = process();
    }

    @AfterEach
    void close() {
        fixtures.close();
    }

    Spaces process() {
        return fixtures.closing(Spaces.builder("shop")
                .store(JdbcStore.of(database).createSchema())
                .open());
    }

    SpaceFollower.Builder follower(Spaces process) {
        return SpaceFollower.builder("carts", process, database).prefix("user/").pollEvery(Duration.ofDays(1));
    }

    /** Returns a follower whose thread has ended, so that only {@code catchUp} calls the handler from now on. */
    SpaceFollower start(SpaceFollower.Handler handler) {
        SpaceFollower follower = follower(spaces).start(handler);
        follower.close();
        return follower;
    }

    static void copy(Space space, Connection connection) throws SQLException {
        try (Session session = new Session(connection)) {
            session.update("delete from carts where space = ?", space.name());
            if (!space.set("cart").isEmpty()) {
                session.update(
                        "insert into carts values (?, ?)",
                        space.name(),
                        space.set("cart").size());
            }
        }
    }

    void add(String name, String item) {
        Space space = spaces.space(name);
        space.confirm(() -> space.<String>set("cart").add(item)).join();
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Session session = new Session(connection)) {
            session.execute(sql);
        }
    }

    List<String> rows(String sql) {
        try (Connection connection = database.getConnection();
                Session session = new Session(connection)) {
            return session.query(sql, row -> row.getString(1));
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    List<String> view() {
        return rows("select space || '=' || items from carts order by space");
    }

    @Test
    void view_followsEarlierAndLaterChangesAndDeletions_underItsPrefix() {
        add("user/ann", "milk");
        add("team/red", "tea");
        SpaceFollower follower = start(FollowerCases::copy);
        add("user/bob", "milk");
        add("user/bob", "tea");

        assertEquals(NO_LAG, follower.catchUp());
        assertEquals(List.of("user/ann=1", "user/bob=2"), view());

        spaces.space("user/ann").delete();
        follower.catchUp();
        assertEquals(List.of("user/bob=2"), view());
    }

    @Test
    void restartedFollower_getsOnlyWhatHasChangedSince() {
        add("user/ann", "milk");
        try (SpaceFollower first = start(FollowerCases::copy)) {
            first.catchUp();
        }
        add("user/bob", "milk");
        List<String> handled = new CopyOnWriteArrayList<>();

        start((space, connection) -> handled.add(space.name())).catchUp();

        assertEquals(List.of("user/bob"), handled);
    }

    @Test
    void failingSpace_isRolledBackAndRetried_whileTheOthersGoOn() {
        Logged log = fixtures.closing(new Logged());
        AtomicBoolean isBroken = new AtomicBoolean(true);
        SpaceFollower follower = start((space, connection) -> {
            copy(space, connection);
            if (isBroken.get() && space.name().equals("user/ann")) {
                throw new AssertionError("no price");
            }
        });
        add("user/ann", "milk");
        add("user/bob", "milk");

        follower.catchUp();
        Lag lag = follower.catchUp();

        assertEquals(List.of(1L, 1L), List.of(lag.waiting(), lag.failing()));
        assertEquals(List.of("user/bob=1"), view());
        assertEquals(List.of("java.lang.AssertionError: no price"), rows("select failure from crdt_follower_space"));
        assertEquals(1, log.count("has failed for the space 'user/ann'"));

        isBroken.set(false);
        assertEquals(NO_LAG, follower.catchUp());
        assertEquals(List.of("user/ann=1", "user/bob=1"), view());
    }

    @Test
    void handlerThatWritesToItsSpace_doesNotWaitForItsOwnTransaction() {
        add("user/ann", "milk");
        SpaceFollower follower = start((space, connection) -> {
            if (!space.set("cart").contains("gift")) {
                space.<String>set("cart").add("gift");
            }
            copy(space, connection);
        });

        assertEquals(0, follower.catchUp().failing());
        assertEquals(List.of("user/ann=2"), view());
    }

    @Test
    void twoProcesses_neverRunTheHandlerTogether_andCatchUpByThemselves() {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        for (Spaces process : List.of(spaces, process())) {
            fixtures.closing(follower(process).pollEvery(Duration.ofMillis(20)).start((space, connection) -> {
                most.accumulateAndGet(running.incrementAndGet(), Math::max);
                copy(space, connection);
                running.decrementAndGet();
            }));
        }
        for (int index = 0; index < 30; index++) {
            add("user/" + index % 3, "item " + index);
        }

        Fixtures.await("the view is complete", () -> view().equals(List.of("user/0=10", "user/1=10", "user/2=10")));
        assertEquals(1, most.get());
    }

    @Test
    void lag_countsChangesThatNoProcessHasLookedAt() {
        SpaceFollower follower = start(FollowerCases::copy);
        add("user/ann", "milk");
        add("team/red", "tea");

        assertEquals(1, follower.lag().waiting());
    }

    @Test
    void anotherPrefixUnderTheSameName_isRefused() {
        start(FollowerCases::copy);

        IllegalStateException refusal = assertThrows(
                IllegalStateException.class, () -> follower(spaces).prefix("").start(FollowerCases::copy));

        assertTrue(refusal.getMessage().contains("give it a new name"), refusal.getMessage());
    }
}
