// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Calls a store on another thread if the caller is in a transaction. A store commits by itself, so a {@code DataSource} that joins
 * transactions would let it commit the application's work. Transactions belong to threads, so this holds for any proxy or routing, which
 * unwrapping the known ones would not. The price is a switch of threads for each load in a transaction.
 */
final class OutsideTransactions implements InvocationHandler {

    private final Store store;

    /* its threads end when they are idle */
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(null, work, "crdt4j-store", 0, false);
        thread.setDaemon(true);
        return thread;
    });

    private OutsideTransactions(Store store) {
        this.store = store;
    }

    static Store keep(Store store) {
        String transactions = "org.springframework.transaction.support.TransactionSynchronizationManager";
        if (!ClassUtils.isPresent(transactions, OutsideTransactions.class.getClassLoader())) {
            return store;
        }
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, new OutsideTransactions(store));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (!TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getResourceMap().isEmpty()) {
            return call(method, arguments);
        }
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                answer.complete(call(method, arguments));
            } catch (Throwable failure) {
                answer.completeExceptionally(failure);
            }
        });
        try {
            return answer.join();
        } catch (CompletionException failure) {
            throw Objects.requireNonNullElse(failure.getCause(), failure);
        }
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(store, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getTargetException();
        }
    }
}
