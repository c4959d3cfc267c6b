// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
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

    private static final String OWN_STORE =
            "Declare a Store bean, JdbcStore.of(pool), with a small pool for the same database, schema and user. If you"
                    + " have set crdt4j.spaces.schema, call inSchema with that name on the store, before createSchema()";
    private static final String UNWRAP =
            "Set crdt4j.spaces.unwrap-data-source=true if the wrapper only observes, as for tracing. A wrapper that"
                    + " chooses a database, a schema or a role must not be bypassed, so do this instead. " + OWN_STORE;

    private final DataSource source;
    private final boolean isCopy;

    private StorePool(DataSource source, boolean isCopy) {
        this.source = source;
        this.isCopy = isCopy;
    }

    /**
     * Returns a copy of the application's pool where one can be made, and otherwise that pool.
     *
     * @param unwraps whether the copy may bypass an unknown wrapper
     */
    static StorePool beside(DataSource application, int size, boolean unwraps) {
        DataSource target = application;
        while (NEUTRAL_WRAPPERS.contains(kindOf(target))) {
            target = Objects.requireNonNull(((DelegatingDataSource) target).getTargetDataSource());
        }
        if (size == 0 || WITHOUT_POOL.contains(kindOf(target))) {
            return new StorePool(application, false);
        }
        boolean isWrapped = !kindOf(target).equals(HIKARI);
        DataSource pool = isWrapped ? poolInside(target) : target;
        if (pool == null) {
            return shared(
                    application,
                    "a pool cannot be derived from " + target.getClass().getName(),
                    OWN_STORE);
        } else if (HikariCopy.needsSqliteForItself(pool)) {
            return shared(
                    application,
                    "its SQLite database is in memory or limited to one connection",
                    "Use a file and a larger pool");
        } else if (isWrapped && !unwraps) {
            return shared(
                    application, "its pool is wrapped by " + target.getClass().getName(), UNWRAP);
        }
        try {
            StorePool copy = new StorePool(HikariCopy.open(pool, size), true);
            if (!isWrapped || isSamePlace(target, copy.source)) {
                return copy;
            }
            copy.close();
            return shared(
                    application,
                    "a copy of its pool was not found to have the same database, schema and user",
                    OWN_STORE);
        } catch (SQLException | RuntimeException failure) {
            return shared(
                    application,
                    "a second pool cannot connect (" + failure.getMessage() + ")",
                    "Allow more connections to the database");
        }
    }

    private static @Nullable DataSource poolInside(DataSource wrapper) {
        return ClassUtils.isPresent(HIKARI, StorePool.class.getClassLoader()) ? HikariCopy.poolInside(wrapper) : null;
    }

    /* A store in another place would create new tables, and all spaces would look empty. */
    private static boolean isSamePlace(DataSource wrapper, DataSource copy) {
        try {
            return placeOf(wrapper).equals(placeOf(copy));
        } catch (SQLException | RuntimeException unknown) {
            return false;
        }
    }

    private static List<@Nullable String> placeOf(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            DatabaseMetaData database = connection.getMetaData();
            return Arrays.asList(database.getURL(), database.getUserName(), connection.getSchema());
        }
    }

    /* Names the class whose code provides the connections, so that a subclass or a proxy with code of its own counts as unknown. */
    private static String kindOf(DataSource source) {
        return ClassUtils.getMethod(source.getClass(), "getConnection")
                .getDeclaringClass()
                .getName();
    }

    private static StorePool shared(DataSource application, String reason, String remedy) {
        LOGGER.log(
                Level.WARNING,
                "the spaces share the DataSource of the application, because {0}. Requests that hold all its connections"
                        + " stall when they wait for a space. {1}. If no request holds a connection while it uses a"
                        + " space, set crdt4j.spaces.pool-size=0",
                reason,
                remedy);
        return new StorePool(application, false);
    }

    boolean isCopy() {
        return isCopy;
    }

    DataSource source() {
        return source;
    }

    @Override
    public void close() {
        if (isCopy) {
            ((HikariCopy) source).close();
        }
    }
}
