// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import org.springframework.util.ClassUtils;

/** Looks into the persistence contexts that Spring has bound to a thread. It uses reflection, since the starter does not depend on JPA. */
final class PersistenceContexts {
    private PersistenceContexts() {}

    /** Returns whether a resource holds a session of Hibernate without entities. JPA itself has no method that would tell. */
    static boolean isEmpty(Object resource) {
        try {
            Object session = call(resource, "org.springframework.orm.jpa.EntityManagerHolder", "getEntityManager");
            Object statistics = call(session, "org.hibernate.Session", "getStatistics");
            return call(statistics, "org.hibernate.stat.SessionStatistics", "getEntityCount")
                    .equals(0);
        } catch (ReflectiveOperationException | IllegalArgumentException | LinkageError otherResource) {
            return false;
        }
    }

    private static Object call(Object target, String type, String getter) throws ReflectiveOperationException {
        return ClassUtils.forName(type, target.getClass().getClassLoader())
                .getMethod(getter)
                .invoke(target);
    }
}
