// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.QuietFollower;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.testing.Await;
import org.crdt4j.threads.ThreadStarts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Followers, the listening thread and connections go on after a lack of heap or threads. */
@Tag("slow")
@SuppressWarnings("try") // a refusal of threads is only closed
final class ShortagesTest {

    private static final Duration SHORT = Duration.ofMillis(5);

    @TempDir
    Path folder;

    private final Fixtures fixtures = new Fixtures();
    private final Set<String> handled = ConcurrentHashMap.newKeySet();

    /* What the statements of some threads throw, and their log too. */
    private final AtomicReference<Error> error = new AtomicReference<>();
    private final AtomicInteger thrown = new AtomicInteger();
    private volatile String failingThreads = "";

    private final Logger log = Logger.getLogger("org.crdt4j.jdbc");
    private final Handler logWithoutHeap = new Handler() {
        @Override
        public void publish(LogRecord record) {
            allocate();
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @AfterEach
    void close() throws Exception {
        log.removeHandler(logWithoutHeap);
        fixtures.close();
    }

    private void allocate() {
        Error present = error.get();
        if (present != null && Thread.currentThread().getName().startsWith(failingThreads)) {
            thrown.incrementAndGet();
            throw present;
        }
    }

    private void failForAWhile(String threads, Error failure, Runnable meanwhile) {
        log.addHandler(logWithoutHeap);
        failingThreads = threads;
        error.set(failure);
        meanwhile.run();
        Await.until("the error has struck twice", () -> thrown.get() > 1);
        error.set(null);
    }

    private DataSource sqlite() {
        return Intercepted.of(fixtures.pool("jdbc:sqlite:" + folder.resolve("app.db"), pool -> {}), sql -> allocate());
    }

    /* By default Hikari keeps its pool full. With a lower minimum, it replaces no broken connection for a caller that is waiting already. */
    private DataSource poolOfOne(String url) {
        return fixtures.pool(url, pool -> {
            pool.setMaximumPoolSize(1);
            pool.setMinimumIdle(1);
        });
    }

    private Spaces open(Store store) {
        return fixtures.closing(Spaces.builder("shop").store(store).open());
    }

    private SpaceFollower follow(Spaces spaces) {
        return fixtures.closing(SpaceFollower.builder("carts", spaces, sqlite())
                .pollEvery(SHORT)
                .start((space, connection) -> handled.add(space.name())));
    }

    private void assertHandled(Spaces spaces, String space) {
        spaces.space(space).counter("items").increment();
        Await.until(space + " is handled", () -> handled.contains(space));
    }

    @Test
    void follower_startsAfterALackOfThreads_andGoesOnAfterALackOfHeap() {
        Spaces spaces = open(new MemoryStore());
        SpaceFollower follower;
        try (var _ = ThreadStarts.refuse(name -> name.startsWith("crdt4j-follower"))) {
            follower = follow(spaces);
        }
        assertHandled(spaces, "before");

        failForAWhile("crdt4j-follower", new OutOfMemoryError("injected"), () -> {});

        assertHandled(spaces, "after");
        assertEquals(Optional.empty(), follower.threadFailure());
    }

    @Test
    void follower_reportsAnErrorOfAnotherKind_andGoesOn() {
        Spaces spaces = open(new MemoryStore());
        SpaceFollower follower = follow(spaces);

        failForAWhile("crdt4j-follower", new NoClassDefFoundError("Broken"), () -> {});

        assertHandled(spaces, "after");
        assertTrue(follower.threadFailure().orElseThrow().contains("NoClassDefFoundError: Broken"));
    }

    @Test
    void quietFollower_startsAfterALackOfThreads_andGoesOnAfterALackOfHeap() {
        JdbcStore store = JdbcStore.of(sqlite()).createSchema();
        Spaces spaces = open(store);
        QuietFollower.Plan plan = new QuietFollower.Plan("pages", "", SHORT, SHORT, Duration.ofMillis(200));
        try (var _ = ThreadStarts.refuse(name -> name.startsWith("crdt4j-follower"))) {
            fixtures.closing(store.follow(plan, handled::add));
        }
        assertHandled(spaces, "before");

        failForAWhile("crdt4j-follower", new OutOfMemoryError("injected"), () -> {});

        assertHandled(spaces, "after");
        assertEquals(Optional.empty(), store.threadFailure());
    }

    @Test
    void store_listensAfterALackOfHeap() {
        Fixtures.assumePostgres();
        String url = PostgresCluster.shared().newSchema();
        DataSource listening = Intercepted.of(Fixtures.source(url), sql -> allocate());
        JdbcStore store =
                fixtures.closing(JdbcStore.of(Fixtures.source(url), listening).createSchema());

        failForAWhile("crdt4j-jdbc-listen", new OutOfMemoryError("injected"), () -> store.listen(new Heard()));

        Await.until("the store listens", () -> !store.missesSignals());
        assertEquals(Optional.empty(), store.threadFailure());
    }

    @Test
    void connectionThatHasMetALackOfHeap_isNotLentAgain() throws SQLException {
        Fixtures.assumePostgres();
        String url = PostgresCluster.shared().newSchema();
        PoolConnections one = new PoolConnections(poolOfOne(url));
        String before = one.use(false, session -> session.text("select pg_backend_pid()"));

        assertThrows(
                OutOfMemoryError.class,
                () -> one.use(false, session -> {
                    throw new OutOfMemoryError("injected");
                }));

        assertNotEquals(before, one.use(false, session -> session.text("select pg_backend_pid()")));
    }

    @Test
    void connectionWhoseFailureCannotBeExamined_isNotUsedAgain() throws SQLException {
        Fixtures.assumePostgres();
        Connections file = new FileConnections(folder.resolve("file.db"));
        fixtures.closing(file::close);
        DataSource pool = poolOfOne(PostgresCluster.shared().newSchema());
        RuntimeException failure = new IllegalStateException() {
            @Override
            public synchronized Throwable getCause() {
                throw new OutOfMemoryError("injected");
            }
        };
        String create = "create temporary table of_this_connection (id int)";
        for (Connections connections : new Connections[] {file, new PoolConnections(pool)}) {
            assertThrows(
                    OutOfMemoryError.class,
                    () -> connections.use(true, session -> {
                        session.execute(create);
                        throw failure;
                    }));

            int rows = connections.use(true, session -> session.update(create));
            assertEquals(0, rows);
        }
    }

    @Test
    void listeningConnectionThatHasMetALackOfHeap_getsNoFurtherStatement() {
        Fixtures.assumePostgres();
        String url = PostgresCluster.shared().newSchema();
        Set<String> statements = ConcurrentHashMap.newKeySet();
        DataSource listening = Intercepted.of(Fixtures.source(url), statements::add);
        JdbcStore store =
                fixtures.closing(JdbcStore.of(Fixtures.source(url), listening).createSchema());
        Store.Listener withoutHeap = new Store.Listener() {
            @Override
            public void changed(String space, long tag, long writer) {}

            @Override
            public void listening() {
                allocate();
            }
        };

        failForAWhile("crdt4j-jdbc-listen", new OutOfMemoryError("injected"), () -> store.listen(withoutHeap));

        Await.until("the store listens", () -> !store.missesSignals());
        // The statement that listens is a prepared one, which is recorded as the name of its call.
        assertTrue(statements.contains("execute"), statements::toString);
        assertTrue(statements.stream().noneMatch(sql -> sql.startsWith("unlisten ")), statements::toString);
    }

    @Test
    void transactionWhoseRollbackLacksHeap_doesNotKeepTheLockOfSqlite() throws SQLException {
        Connections file = new FileConnections(folder.resolve("file.db"));
        fixtures.closing(file::close);
        DataSource pool = poolOfOne("jdbc:sqlite:" + folder.resolve("pool.db"));
        for (Connections connections : new Connections[] {file, new PoolConnections(pool)}) {
            assertThrows(
                    OutOfMemoryError.class,
                    () -> connections.use(true, session -> {
                        session.execute("begin immediate");
                        throw new OutOfMemoryError("injected");
                    }));

            String next =
                    connections.use(true, session -> session.transaction("begin immediate", in -> in.text("select 1")));
            assertEquals("1", next);
        }
    }

    @Test
    void largeRequest_isSentAfterALackOfThreads() throws SQLException {
        PoolConnections connections = new PoolConnections(sqlite());
        AtomicBoolean hasRefused = new AtomicBoolean();
        try (var _ = ThreadStarts.refuse(name -> name.equals("crdt4j-delays") && !hasRefused.getAndSet(true))) {
            assertEquals("1", connections.send(1 << 20, session -> session.text("select 1")));
        }
    }
}
