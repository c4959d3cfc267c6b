// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FollowerOnSqliteTest extends FollowerCases {
    @TempDir
    Path folder;

    @Override
    DataSource newDatabase() {
        return fixtures.pool(
                "jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=120000&journal_mode=wal", config -> {});
    }

    @Test
    void followersThatWaitForASlowHandler_leaveAConnectionForLag() {
        DataSource reports = fixtures.pool(
                "jdbc:sqlite:" + folder.resolve("reports.db") + "?busy_timeout=120000",
                config -> config.setMaximumPoolSize(2));
        CompletableFuture<Void> isCalled = new CompletableFuture<>();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        List<SpaceFollower> followers = List.of("a", "b", "c").stream()
                .map(name -> SpaceFollower.builder(name, spaces, reports).start((space, connection) -> {
                    isCalled.complete(null);
                    gate.join();
                }))
                .toList();
        followers.forEach(SpaceFollower::close);
        add("user/ann", "milk");
        List<Thread> threads =
                followers.stream().map(each -> new Thread(each::catchUp)).toList();

        try {
            threads.get(0).start();
            isCalled.join();
            for (Thread waiting : threads.subList(1, threads.size())) {
                waiting.start();
                Fixtures.await("the follower waits to write", () -> isIn(waiting, FollowerDatabase.class, "write"));
            }
            followers.forEach(each -> assertEquals(1, each.lag().waiting()));
            SpaceFollower.builder("a", spaces, reports)
                    .timeout(Duration.ofMillis(1)) // a follower that has run before starts without a write
                    .start((space, connection) -> {})
                    .close();
        } finally {
            gate.complete(null);
        }
        Fixtures.await("all have caught up", () -> threads.stream().noneMatch(Thread::isAlive));
        followers.forEach(each -> assertEquals(NO_LAG, each.lag()));
    }

    @Test
    void writeOfTheStore_waitsForOneCallOfTheHandler_andNotForTheBacklog() {
        Store store = spaces.store();
        Thread writer = new Thread(() -> store.mark("other", 0, "note", null, Map.of("note", new byte[1])));
        List<Boolean> isWritten = new CopyOnWriteArrayList<>();
        SpaceFollower follower = start((space, connection) -> {
            isWritten.add(store.mark("other", "note") != null);
            if (isWritten.size() == 1) {
                writer.start();
                Fixtures.await("the store waits to write", () -> isIn(writer, Sqlite.class, "transaction"));
                Fixtures.await(
                        "it has its place in the queue",
                        () -> isIn(writer, Session.class, "transaction") || writer.getState() == Thread.State.WAITING);
            }
        });
        add("user/ann", "milk");
        add("user/bob", "milk");

        follower.catchUp();

        assertEquals(List.of(false, true), isWritten);
    }

    private static boolean isIn(Thread thread, Class<?> type, String method) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(type.getName())
                        && frame.getMethodName().equals(method));
    }
}
