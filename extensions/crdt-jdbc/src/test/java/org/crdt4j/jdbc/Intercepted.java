// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/** A real data source whose users can be stopped before a statement. That is named by its SQL, or by the method if it is prepared. */
final class Intercepted {
    private Intercepted() {}

    static DataSource of(DataSource real, Consumer<String> beforeExecute) {
        return wrap(DataSource.class, real, call -> {
            beforeExecute.accept(call);
            return call;
        });
    }

    /** Runs code before each commit, and keeps the database from ending the transaction however long that takes. */
    static DataSource beforeCommit(DataSource real, Runnable code) {
        return wrap(DataSource.class, real, call -> {
            if (call.equals("commit")) {
                code.run();
            }
            return call.startsWith("begin") ? call + "; set local idle_in_transaction_session_timeout = 0" : call;
        });
    }

    private static <T> T wrap(Class<T> type, Object real, UnaryOperator<String> beforeExecute) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().startsWith("execute")) {
                String call = beforeExecute.apply(arguments == null ? method.getName() : (String) arguments[0]);
                if (arguments != null) {
                    arguments[0] = call;
                }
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
        };
        return type.cast(Proxy.newProxyInstance(Intercepted.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
