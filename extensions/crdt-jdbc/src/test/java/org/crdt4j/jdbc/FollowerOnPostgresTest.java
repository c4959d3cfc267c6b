// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class FollowerOnPostgresTest extends FollowerCases {

    @BeforeAll
    static void needsPostgres() {
        Fixtures.assumePostgres();
    }

    @Override
    DataSource newDatabase() {
        return fixtures.pool(PostgresCluster.shared().newSchema(), config -> {
            config.setMaximumPoolSize(12);
            config.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        });
    }

    @Test
    void failureAtTheCommit_holdsUpOnlyItsSpace() throws SQLException {
        execute("alter table carts add unique (items) deferrable initially deferred;"
                + " insert into carts values ('other', 1)");
        add("user/ann", "milk");
        add("user/bob", "milk");
        add("user/bob", "tea");

        assertEquals(1, start(FollowerCases::copy).catchUp().failing());
        assertEquals(List.of("other=1", "user/bob=2"), view());
    }

    @Test
    @Tag("long")
    void processThatHangs_losesItsTurnToAnother() throws InterruptedException {
        CountDownLatch isHanging = new CountDownLatch(1);
        CountDownLatch wakes = new CountDownLatch(1);
        add("user/ann", "milk");
        fixtures.closing(follower(spaces)
                .timeout(Duration.ofMillis(500))
                .pollEvery(Duration.ofMillis(20))
                .start((space, connection) -> {
                    isHanging.countDown();
                    wakes.await();
                }));
        fixtures.closing(wakes::countDown);
        isHanging.await();

        SpaceFollower other = fixtures.closing(follower(process()).start(FollowerCases::copy));

        assertEquals(NO_LAG, other.catchUp());
        assertEquals(List.of("user/ann=1"), view());
    }

    @Test
    void changeThatTheHandlerSawButTheStoreDrops_neverReachesTheView() {
        Spaces other = process();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        add("user/ann", "milk");
        SpaceFollower follower = start((space, connection) -> {
            if (isFirst.getAndSet(false)) {
                space.update(transaction -> {
                    transaction.<String>set("cart").add("never stored");
                    deleteOnAnotherThread(other);
                });
                try (Session session = new Session(connection)) {
                    session.update("insert into carts values ('saw what was dropped', 0)");
                }
            }
        });

        follower.catchUp();

        assertEquals(NO_LAG, follower.catchUp());
        assertEquals(List.of(), view());
    }

    private static void deleteOnAnotherThread(Spaces process) {
        CompletableFuture.runAsync(() -> process.space("user/ann").delete(), task -> new Thread(task).start())
                .join();
    }
}
