// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.jdbc.SpaceFollower.Lag;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceChange;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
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

    /** Stops the process, and lets the next one find a database that was restored an instant after its last change. */
    private void restore(String... statements) throws SQLException {
        spaces.close();
        execute("update crdt_space set millis = millis - 1000");
        execute("delete from crdt_identity");
        for (String statement : statements) {
            execute(statement);
        }
        spaces = process();
    }

    @Test
    void restoreOfOnlyTheData_hidesNoChange() throws SQLException {
        SpaceFollower before = start(FollowerCases::copy);
        for (String item : List.of("milk", "tea", "rice")) {
            add("user/ann", item);
            before.catchUp();
        }
        restore("update crdt_store set epoch = 0, feed = 0");
        SpaceFollower after = start(FollowerCases::copy);
        after.catchUp();

        add("user/ann", "salt");
        after.catchUp();

        assertEquals(List.of("user/ann=4"), view());
    }

    @Test
    void afterASwitchover_newChangesComeFirst_andThenTheOldSpacesThatChangedLast() throws SQLException {
        SpaceFollower before = start(FollowerCases::copy);
        for (String user : List.of("ann", "bob", "cy", "di")) {
            add("user/" + user, "milk");
            before.catchUp();
        }
        restore();
        add("user/bob", "tea");

        List<String> calls = new CopyOnWriteArrayList<>();
        fixtures.closing(follower(spaces).start((space, connection) -> calls.add(space.name())));

        Fixtures.await("all spaces are handled", () -> calls.size() >= 4);
        assertEquals(List.of("user/bob", "user/di", "user/cy", "user/ann"), calls.subList(0, 4));
    }

    @Test
    void oldSpace_movesAheadWhenItChanges_andIsNotPassedWithoutEnd() throws SQLException {
        List.of("ann", "bob", "cy").forEach(user -> add("user/" + user, "milk"));
        start(FollowerCases::copy).catchUp();
        restore();
        FollowerDatabase steps = new FollowerDatabase(
                "queue", null, file -> {}, Fixtures.LONG, new PoolTransactions(database, Fixtures.LONG));
        FollowerTables tables = steps.tables("queue");
        FollowerQueue queue = new FollowerQueue("queue", "user/", tables, steps, spaces::store);
        queue.collect(tables::changed);

        add("user/ann", "tea");
        queue.collect(tables::changed);

        for (int turn = 0; turn < FollowerQueue.MAX_NEW_IN_A_ROW; turn++) {
            assertEquals("user/ann", queue.next(1).get(0).space());
        }
        assertEquals("user/cy", queue.next(1).get(0).space());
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
    void lag_countsASpaceOnce_thatWaitsAndChangesAgain() throws Exception {
        SpaceFollower follower = start(FollowerCases::copy);
        add("user/ann", "milk");
        follower.catchUp();
        storeMany("user/", 600);
        execute("insert into crdt_follower_space (follower, space, since, due, failures)"
                + " select 'carts', space, 0, 0, 0 from crdt_space where space like 'user/%'");
        add("user/bob", "milk");

        assertEquals(602, follower.lag().waiting());
        assertFalse(spaces.changes(0, 1).isEmpty()); // the changes now have positions in the feed
        assertEquals(602, follower.lag().waiting());
    }

    @Test
    void lag_countsASpaceOnce_thatIsInAStoreOfAnotherKind() {
        spaces =
                fixtures.closing(Spaces.builder("shop").store(new MemoryStore()).open());
        SpaceFollower follower = start((space, connection) -> {
            throw new IllegalStateException("no price");
        });
        add("user/ann", "milk");
        add("user/bob", "milk");
        follower.catchUp();
        add("user/bob", "tea");
        add("user/carol", "tea");

        assertEquals(3, follower.lag().waiting());
    }

    @Test
    void followersOfTwoStores_keepTheirOwnProgress_underOneName() {
        List<Spaces> tenants = List.of(spaces, inMemory(), inMemory());
        for (int round = 0; round < 3; round++) {
            for (Spaces tenant : tenants) {
                spaces = tenant;
                String name = "user/" + tenants.indexOf(tenant) + "/" + round;
                add(name, "milk");

                assertEquals(List.of(name), handledAfterAStart());
            }
        }
    }

    @Test
    void progressOfAnEarlierRelease_staysWithTheStoreThatItFits() throws SQLException {
        Spaces owner = spaces;
        add("user/ann", "milk");
        assertEquals(List.of("user/ann"), handledAfterAStart());
        execute("delete from crdt_follower where name <> 'carts'"); // release 0.4.0 has only that row
        add("user/bob", "milk");

        spaces = inMemory();
        add("user/carol", "milk");
        assertEquals(List.of("user/carol"), handledAfterAStart());
        spaces = owner;
        assertEquals(List.of("user/bob"), handledAfterAStart());
    }

    private Spaces inMemory() {
        return fixtures.closing(Spaces.builder("shop").store(new MemoryStore()).open());
    }

    private List<String> handledAfterAStart() {
        List<String> handled = new CopyOnWriteArrayList<>();
        assertEquals(
                NO_LAG, start((space, connection) -> handled.add(space.name())).catchUp());
        return handled;
    }

    @Test
    void handlerThatCallsCatchUp_failsOnlyItsSpace() {
        AtomicReference<SpaceFollower> follower = new AtomicReference<>();
        follower.set(start((space, connection) -> {
            if (space.name().equals("user/ann")) {
                follower.get().catchUp();
            }
            copy(space, connection);
        }));
        add("user/ann", "milk");
        add("user/bob", "milk");

        assertEquals(1, follower.get().catchUp().failing());
        assertEquals(List.of("user/bob=1"), view());
        assertTrue(rows("select failure from crdt_follower_space").get(0).contains("cannot call catchUp"));
    }

    @Test
    void lag_timesADeletionFromWhenItWasMade_unlessAnEarlierReleaseHasMadeIt() throws SQLException {
        SpaceFollower follower = start(FollowerCases::copy);
        add("user/ann", "milk");
        follower.catchUp();
        execute("update crdt_store set epoch = epoch - 86400000000"); // the tables are a day old
        execute("update crdt_follower set feed = feed - 86400000000");
        execute("update crdt_space set millis = millis - 36000000");

        spaces.space("user/ann").delete();
        execute("update crdt_space set millis = millis - 7200000");

        assertEquals(1, follower.lag().waiting());
        assertEquals(2, follower.lag().delay().toHours());
        execute("update crdt_space set tag = -tag"); // the tags of release 0.4.0 have 64 random bits
        assertEquals(new Lag(1, 0, Duration.ZERO), follower.lag());
    }

    @Test
    void anotherPrefixUnderTheSameName_isRefused() {
        start(FollowerCases::copy);

        IllegalStateException refusal = assertThrows(
                IllegalStateException.class, () -> follower(spaces).prefix("").start(FollowerCases::copy));

        assertTrue(refusal.getMessage().contains("give it a new name"), refusal.getMessage());
    }

    @Test
    void lag_countsAllPagesOfTheFeed_andTimesThemFromTheirChanges() throws Exception {
        SpaceFollower follower = start(FollowerCases::copy);
        add("user/ann", "milk");
        follower.catchUp();
        storeMany("user/", 1_200);
        storeMany("team/", 10);
        execute("update crdt_space set millis = millis - 7200000");
        execute("update crdt_store set epoch = epoch - 86400000000"); // the tables are a day old
        execute("update crdt_follower set feed = feed - 86400000000");

        Lag inTheFeed = follower.lag();
        assertEquals(1_200, inTheFeed.waiting());
        assertEquals(2, inTheFeed.delay().toHours());

        Lag inTheTable = lagDuringTheFirstCall();
        assertEquals(1_200, inTheTable.waiting());
        assertEquals(2, inTheTable.delay().toHours());
    }

    @Test
    void lagOfANewFollower_beginsAtItsStart() throws Exception {
        storeMany("team/", 600);
        storeMany("user/", 1_200);
        execute("update crdt_space set millis = millis - 7200000");
        execute("update crdt_store set epoch = epoch - 86400000000");

        Lag lag = lagDuringTheFirstCall();

        assertEquals(1_200, lag.waiting());
        assertEquals(0, lag.delay().toHours());
    }

    private Lag lagDuringTheFirstCall() throws InterruptedException {
        CountDownLatch isCalled = new CountDownLatch(1);
        CountDownLatch gate = new CountDownLatch(1);
        try (SpaceFollower follower = follower(spaces).start((space, connection) -> {
            isCalled.countDown();
            gate.await();
        })) {
            try {
                isCalled.await();
                return follower.lag();
            } finally {
                gate.countDown();
            }
        }
    }

    /** Stores the change of one real space under many names. */
    private void storeMany(String prefix, int count) throws FencedException {
        add("sample", "milk");
        Store store = spaces.store();
        List<Store.Change> change = List.of(
                new Store.Change("", store.read("sample", 0).entries().get(0).data()));
        Store.Lease lease = store.lease(Fixtures.LONG);
        lease.append(IntStream.range(0, count)
                .mapToObj(number -> new Store.Append(prefix + number, 0, change))
                .toList());
        lease.release();
    }

    @Test
    void damagedSpace_failsAlone_alsoIfItIsLoaded() throws FencedException {
        SpaceFollower follower = start(FollowerCases::copy);
        add("user/ann", "milk");
        Fixtures.write(spaces.store().lease(Fixtures.LONG), "user/ann", "no entry of any release");
        add("user/bob", "milk");

        assertEquals(1, follower.catchUp().failing());
        assertEquals(List.of("user/bob=1"), view());
        assertEquals(
                Set.of("user/ann", "user/bob"),
                Set.copyOf(spaces.changes(0, 9).stream().map(SpaceChange::space).toList()));
        assertThrows(CorruptDataException.class, spaces.space("user/ann")::refresh);
    }

    @Test
    void handlerThatLeavesAnInterrupt_failsOnlyItsSpace() {
        add("user/ann", "milk");
        add("user/bob", "milk");
        fixtures.closing(follower(spaces).pollEvery(Duration.ofMillis(20)).start((space, connection) -> {
            if (space.name().equals("user/ann")) {
                Thread.currentThread().interrupt();
                throw new InterruptedException();
            }
            copy(space, connection);
        }));

        Fixtures.await("the other space is handled", () -> view().equals(List.of("user/bob=1")));
    }

    @Test
    void feed_reportsASpaceAgain_whoseChangesWereDropped() {
        add("user/ann", "milk");
        long position = spaces.changes(0, 9).get(0).position();
        Space ann = spaces.space("user/ann");

        CompletionException dropped = assertThrows(
                CompletionException.class,
                () -> ann.confirm(() -> ann.update(transaction -> {
                            transaction.<String>set("cart").add("tea");
                            assertDoesNotThrow(
                                    () -> execute("update crdt_identity set life = life + 1, beat = beat + 10"));
                        }))
                        .join());

        assertInstanceOf(LostChangesException.class, dropped.getCause());
        Fixtures.await(
                "the space is reported", () -> !spaces.changes(position, 9).isEmpty());
        assertEquals(Set.of("milk"), ann.set("cart").snapshot());
    }
}
