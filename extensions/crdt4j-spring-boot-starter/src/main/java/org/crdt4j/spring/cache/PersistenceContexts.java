// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.util.ClassUtils;

/** Looks into the persistence contexts that Spring has bound to a thread. It uses reflection, since the starter does not depend on JPA. */
final class PersistenceContexts {

    private static final @Nullable PersistenceContexts HIBERNATE = find();

    private final Method entityManager = method("org.springframework.orm.jpa.EntityManagerHolder", "getEntityManager");
    private final Method unwrap = method("jakarta.persistence.EntityManager", "unwrap", Class.class);
    private final Method statistics = method("org.hibernate.Session", "getStatistics");
    private final Method entityCount = method("org.hibernate.stat.SessionStatistics", "getEntityCount");
    private final Class<?> sessionType = type("org.hibernate.engine.spi.SessionImplementor");
    private final Method coordinator = sessionType.getMethod("getJdbcCoordinator");
    private final Method logicalConnection = coordinator.getReturnType().getMethod("getLogicalConnection");
    private final Method isConnected = logicalConnection.getReturnType().getMethod("isPhysicallyConnected");
    private final Method connection = logicalConnection.getReturnType().getMethod("getPhysicalConnection");

    private PersistenceContexts() throws ReflectiveOperationException {}

    private static @Nullable PersistenceContexts find() {
        try {
            return new PersistenceContexts();
        } catch (ReflectiveOperationException | LinkageError withoutHibernate) {
            return null;
        }
    }

    /**
     * Returns whether a resource holds a session of Hibernate that has neither entities nor a snapshot of the database. JPA itself has no
     * method that would tell.
     */
    static boolean isEmpty(Object resource) {
        try {
            return HIBERNATE != null && HIBERNATE.isEmptySession(resource);
        } catch (ReflectiveOperationException | SQLException otherProviderOrClosed) {
            return false;
        }
    }

    private boolean isEmptySession(Object resource) throws ReflectiveOperationException, SQLException {
        if (!entityManager.getDeclaringClass().isInstance(resource)
                || ((ResourceHolderSupport) resource).isSynchronizedWithTransaction()) {
            return false;
        }
        Object session = unwrap.invoke(entityManager.invoke(resource), sessionType);
        if (!entityCount.invoke(statistics.invoke(session)).equals(0)) {
            return false;
        }
        /* Without auto-commit, any query begins a transaction of the database, of which Spring knows nothing. */
        Object logical = logicalConnection.invoke(coordinator.invoke(session));
        return isConnected.invoke(logical).equals(false) || ((Connection) connection.invoke(logical)).getAutoCommit();
    }

    private static Method method(String type, String name, Class<?>... parameters) throws ReflectiveOperationException {
        return type(type).getMethod(name, parameters);
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return ClassUtils.forName(name, PersistenceContexts.class.getClassLoader());
    }
}
