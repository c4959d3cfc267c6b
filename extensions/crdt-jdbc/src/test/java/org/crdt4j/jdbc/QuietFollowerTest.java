// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.QuietFollower;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Followers that call outside a transaction. Each has a store of its own on the same database, as a process has. */
@Tag("slow")
@Timeout(600)
final class QuietFollowerTest {

    private static final Duration SHORT = Duration.ofMillis(40);
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path folder;

    private final Fixtures fixtures = new Fixtures();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private Supplier<JdbcStore> stores;
    private Store.Lease lease;

    private void open(Database kind) {
        if (kind == Database.POSTGRESQL) {
            Fixtures.assumePostgres();
            String url = PostgresCluster.shared().newSchema();
            stores = () -> fixtures.pooled(url).createSchema();
        } else {
            stores = () -> fixtures.closing(JdbcStore.file(folder.resolve("spaces.db")));
        }
        lease = stores.get().lease(DAY);
    }

    @AfterEach
    void close() {
        gate.complete(null);
        fixtures.close();
    }

    private QuietFollower follow(Consumer<String> handler) {
        return fixtures.closing(
                stores.get().follow(new QuietFollower.Plan("copies", "doc/", SHORT, DAY, DAY), handler));
    }

    private void change(String space) throws FencedException {
        Fixtures.write(lease, space, "change");
    }

    private void awaitEnd(QuietFollower follower, int count) {
        Fixtures.await("all calls have begun", () -> calls.size() >= count);
        Fixtures.await("all calls have ended", () -> follower.backlog().waiting() == 0);
    }

    @ParameterizedTest
    @EnumSource(Database.class)
    void twoProcesses_callOnceForEachSpace(Database kind) throws FencedException {
        open(kind);
        change("user/ann");
        for (int number = 0; number < 30; number++) {
            change("doc/" + number);
        }

        QuietFollower first = follow(calls::add);
        follow(calls::add);
        awaitEnd(first, 30);

        assertEquals(30, Set.copyOf(calls).size());
        assertEquals(30, calls.size());
    }

    @ParameterizedTest
    @EnumSource(Database.class)
    @Tag("long")
    void callsThatBlock_delayOnlyTheirSpaces_whoseNextChangesFollowThem(Database kind) throws FencedException {
        open(kind);
        Consumer<String> handler = space -> {
            calls.add(space);
            if (space.startsWith("doc/slow")) {
                gate.join();
            }
        };
        QuietFollower first = follow(handler);
        follow(handler);
        for (int number = 0; number < 9; number++) { // more than both processes begin at once
            change("doc/slow" + number);
        }
        Fixtures.await("all slow calls have begun", () -> calls.size() == 9);

        change("doc/slow0");
        change("doc/other");
        Fixtures.await("the other space has its call", () -> calls.contains("doc/other"));
        assertEquals(1, Collections.frequency(calls, "doc/slow0"));

        gate.complete(null);
        awaitEnd(first, 11);
        assertEquals(2, Collections.frequency(calls, "doc/slow0"));
    }

    @ParameterizedTest
    @EnumSource(Database.class)
    void callThatThrows_isRepeated(Database kind) throws FencedException {
        open(kind);
        Set<String> failed = ConcurrentHashMap.newKeySet();
        change("doc/notes");

        QuietFollower follower = follow(space -> {
            calls.add(space);
            if (failed.add(space)) {
                throw new IllegalStateException("the receiver is away");
            }
        });
        awaitEnd(follower, 2);

        assertEquals(List.of("doc/notes", "doc/notes"), calls);
    }

    @ParameterizedTest
    @EnumSource(Database.class)
    @Tag("long")
    void callOfAProcessThatVanishes_isRepeatedByAnother(Database kind) throws FencedException {
        open(kind);
        change("doc/notes");
        JdbcStore vanishing = stores.get();
        QuietFollower.Plan plan = new QuietFollower.Plan("copies", "doc/", SHORT, DAY, Duration.ofMillis(300));
        fixtures.closing(vanishing.follow(plan, space -> {
            calls.add("unfinished");
            gate.join();
        }));
        Fixtures.await("the call has begun", () -> !calls.isEmpty());
        vanishing.close();

        awaitEnd(follow(calls::add), 2);

        assertEquals(List.of("unfinished", "doc/notes"), calls);
    }

    @ParameterizedTest
    @EnumSource(Database.class)
    void eachChange_putsTheCallOff_butNotBeyondTheLongestWait(Database kind) throws Exception {
        String url = "jdbc:sqlite:" + folder.resolve("tables.db");
        if (kind == Database.POSTGRESQL) {
            Fixtures.assumePostgres();
            url = PostgresCluster.shared().newSchema();
        }
        FollowerTables tables = new FollowerTables("copies", kind, true);
        try (Connection connection = DriverManager.getConnection(url);
                Session session = new Session(connection)) {
            FollowerTables.findOrCreate(session, kind, null);
            long now = tables.timeBefore(session, Duration.ZERO);
            tables.changed(session, "doc/notes", now, Duration.ZERO, DAY);
            assertEquals(List.of(new FollowerTables.Waiting("doc/notes", 0)), tables.due(session, 1));
            tables.changed(session, "doc/notes", now, DAY, DAY);
            assertEquals(List.of(), tables.due(session, 1));
            tables.changed(session, "doc/notes", now, DAY, Duration.ZERO);
            assertEquals(List.of(new FollowerTables.Waiting("doc/notes", 0)), tables.due(session, 1));
        }
    }
}
