// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.platform.Logger;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Calls a store on another thread if the caller is in a transaction. A store commits by itself, so a {@code DataSource} that joins
 * transactions would let it commit the application's work. Transactions belong to threads, so this holds for any proxy or routing, which
 * unwrapping the known ones would not. The price is a switch of threads for each load in a transaction.
 */
final class OutsideTransactions implements AutoCloseable {

    /* Whatever a call throws goes to its caller, so this pool has nothing to report. */
    private final Workers threads = Workers.unlimited(
            "crdt4j-store",
            new ThreadFailure(Logger.named("org.crdt4j.spring"), "the store of the spaces", "Restart the application"));

    Store keep(Store store) {
        String transactions = "org.springframework.transaction.support.TransactionSynchronizationManager";
        if (!ClassUtils.isPresent(transactions, OutsideTransactions.class.getClassLoader())) {
            return store;
        }
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(),
                new Class<?>[] {Store.class},
                (proxy, method, arguments) -> invoke(store, method, arguments));
    }

    private @Nullable Object invoke(Store store, Method method, Object @Nullable [] arguments) throws Throwable {
        if (!TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getResourceMap().isEmpty()) {
            return call(store, method, arguments);
        }
        Call call = new Call(store, method, arguments);
        threads.execute(call);
        return call.answer();
    }

    private static @Nullable Object call(Store store, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(store, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getTargetException();
        }
    }

    /** Lets the threads end. Later calls still work. */
    @Override
    public void close() {
        threads.close();
    }

    /** Hands the outcome over without heap. A future needs some to take a failure, and its caller would then wait forever. */
    private static final class Call implements Runnable {

        private final Thread caller = Thread.currentThread();
        private final Store store;
        private final Method method;
        private final Object @Nullable [] arguments;

        /* The write of isDone publishes these two. */
        private @Nullable Object result;
        private @Nullable Throwable failure;
        private volatile boolean isDone;

        Call(Store store, Method method, Object @Nullable [] arguments) {
            this.store = store;
            this.method = method;
            this.arguments = arguments;
        }

        @Override
        public void run() {
            try {
                result = call(store, method, arguments);
            } catch (Throwable thrown) {
                failure = thrown;
            }
            isDone = true;
            LockSupport.unpark(caller);
        }

        /* An interruption does not end the wait, since the store may still commit. */
        @Nullable
        Object answer() throws Throwable {
            boolean wasInterrupted = false;
            while (!isDone) {
                LockSupport.park(this);
                wasInterrupted |= Thread.interrupted();
            }
            if (wasInterrupted) {
                caller.interrupt();
            }
            if (failure != null) {
                throw failure;
            }
            return result;
        }
    }
}
