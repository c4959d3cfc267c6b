// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Chooses where the store gets its connections. A request may hold a connection while it waits for the store, so the store needs others
 * than those of the requests. This is no {@code DataSource} bean, because a second one would turn off Spring Boot's configuration of JPA.
 */
final class StorePool implements AutoCloseable {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final String SPRING = "org.springframework.jdbc.datasource.";
    private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

    /* These change neither the database nor the session of a connection. Any other wrapper may do that. */
    private static final Set<String> NEUTRAL_WRAPPERS = Set.of(
            SPRING + "DelegatingDataSource",
            SPRING + "LazyConnectionDataSourceProxy",
            SPRING + "TransactionAwareDataSourceProxy");

    private static final Set<String> WITHOUT_POOL = Set.of(
            SPRING + "AbstractDriverBasedDataSource",
            "org.postgresql.ds.common.BaseDataSource",
            "org.sqlite.SQLiteDataSource");

    private final DataSource source;
    private final Runnable closing;

    private StorePool(DataSource source, Runnable closing) {
        this.source = source;
        this.closing = closing;
    }

    /** Returns a copy of the application's pool where one can be made, and otherwise that pool. */
    static StorePool beside(DataSource application, int size) {
        DataSource target = application;
        while (NEUTRAL_WRAPPERS.contains(kindOf(target))) {
            target = Objects.requireNonNull(((DelegatingDataSource) target).getTargetDataSource());
        }
        if (size == 0 || WITHOUT_POOL.contains(kindOf(target))) {
            return new StorePool(application, () -> {});
        } else if (!kindOf(target).equals(HIKARI)) {
            return shared(
                    application,
                    "a pool cannot be derived from " + target.getClass().getName());
        } else if (HikariCopy.needsSqliteForItself(target)) {
            return shared(application, "its SQLite database is in memory or limited to one connection");
        }
        try {
            HikariCopy copy = HikariCopy.open(target, size);
            return new StorePool(copy, copy::close);
        } catch (SQLException | RuntimeException failure) {
            return shared(application, "a second pool cannot connect (" + failure.getMessage() + ")");
        }
    }

    /* Names the class whose code provides the connections, so that a subclass or a proxy with code of its own counts as unknown. */
    private static String kindOf(DataSource source) {
        return ClassUtils.getMethod(source.getClass(), "getConnection")
                .getDeclaringClass()
                .getName();
    }

    private static StorePool shared(DataSource application, String reason) {
        LOGGER.log(
                Level.WARNING,
                "the spaces share the DataSource of the application, because {0}. Requests that hold all its connections"
                        + " stall when they wait for a space. Declare a Store bean, JdbcStore.of(pool).createSchema(), with a small"
                        + " pool of its own. If no request holds a connection while it uses a space, set crdt4j.spaces.pool-size=0",
                reason);
        return new StorePool(application, () -> {});
    }

    DataSource source() {
        return source;
    }

    @Override
    public void close() {
        closing.run();
    }
}
