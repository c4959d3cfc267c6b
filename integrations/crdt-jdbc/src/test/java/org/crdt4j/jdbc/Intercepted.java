// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** A real data source whose users can be stopped before a statement. That is named by its SQL, or by the method if it is prepared. */
final class Intercepted {
    private Intercepted() {}

    static DataSource of(DataSource real, Consumer<String> beforeExecute) {
        return wrap(DataSource.class, real, beforeExecute);
    }

    private static <T> T wrap(Class<T> type, Object real, Consumer<String> beforeExecute) {
        return type.cast(Proxy.newProxyInstance(
                Intercepted.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("execute")) {
                        beforeExecute.accept(arguments == null ? method.getName() : (String) arguments[0]);
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        Class<?> returned = method.getReturnType();
                        return returned == Connection.class || Statement.class.isAssignableFrom(returned)
                                ? wrap(returned, result, beforeExecute)
                                : result;
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }
}
