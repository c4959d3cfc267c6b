// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.Test;

/** A wait for a connection that the store cannot end is named in the log. */
final class ConnectionSourceTest {

    private static DataSource source(Callable<Connection> login) {
        return (DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> login.call());
    }

    @Test
    void loginThatHangs_isLoggedWhileItHangs() {
        CountDownLatch end = new CountDownLatch(1);
        ConnectionSource source = new ConnectionSource(
                source(() -> {
                    end.await();
                    throw new SQLException("the connection was reset");
                }),
                Duration.ofMillis(20));
        try (Logged log = new Logged()) {
            Future<BorrowedConnection> call = Fixtures.inBackground(() -> source.borrow(1_000));

            log.await("add socketTimeout=30");

            end.countDown();
            assertThrows(ExecutionException.class, call::get);
            assertFalse(source.isAwaited());
        }
    }

    @Test
    void poolThatKeepsTimingOut_isLoggedOnce() {
        DataSource pool = source(() -> {
            throw new SQLTransientConnectionException("request timed out");
        });
        try (Logged log = new Logged();
                JdbcStore store = JdbcStore.of(pool)) {
            assertThrows(StoreException.class, store::identities);
            assertThrows(StoreException.class, store::identities);

            assertEquals(1, log.count("add socketTimeout=30"));
        }
    }
}
