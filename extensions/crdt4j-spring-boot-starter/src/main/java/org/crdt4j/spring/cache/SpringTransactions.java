// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Finds the transaction of a thread, and the age of the data that the thread may see. It is loaded only if the application has Spring's
 * transactions.
 *
 * <p>Spring binds each connection and persistence context to the thread that uses it. So they are no older than the last moment at which
 * that thread had none, or than its web request. A persistence context without data counts as new.
 */
@InternalApi
public final class SpringTransactions implements BeanPostProcessor, TransactionExecutionListener {

    private static final ClassLoader LOADER = SpringTransactions.class.getClassLoader();
    private static final boolean HAS_REQUESTS = ClassUtils.isPresent("jakarta.servlet.Filter", LOADER)
            && ClassUtils.isPresent("org.springframework.web.context.request.RequestContextHolder", LOADER);

    /* It holds no class of ours, so that the threads of a container do not keep the class loader. */
    private static final ThreadLocal<long[]> LAST_UNBOUND = ThreadLocal.withInitial(() -> new long[1]);

    private static final ThreadLocal<@Nullable Callbacks> CURRENT = new ThreadLocal<>();

    /** When a transaction began, and whether its thread had no connection and no persistence context then. */
    private record Begin(long time, boolean isUnbound) {}

    private static final ThreadLocal<@Nullable Begin> BEGINNING = new ThreadLocal<>();

    /** Creates the bean that listens to the transaction managers. */
    public SpringTransactions() {}

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof ConfigurableTransactionManager manager && bean instanceof PlatformTransactionManager) {
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.removeIf(SpringTransactions.class::isInstance); // Spring Boot adds the beans that are listeners
            listeners.add(this);
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        Begin begin = new Begin(Ticks.now(), isUnbound());
        BEGINNING.set(begin);
        if (begin.isUnbound) {
            LAST_UNBOUND.get()[0] = begin.time;
        } else {
            restartIfWithoutData();
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        Begin begin = BEGINNING.get();
        BEGINNING.remove();
        if (failure == null && !transaction.isNested() && TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(open(begin));
        }
    }

    static Caller callerAt(long now) {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            Callbacks known = CURRENT.get();
            Callbacks callbacks = known != null && known.transaction.isOpen() ? known : open(null);
            TransactionSynchronizationManager.registerSynchronization(callbacks); // Spring keeps them in a set
            return new Caller(
                    now, callbacks.transaction.snapshot, callbacks.transaction, callbacks.transaction.request);
        } else if (isUnbound()) {
            LAST_UNBOUND.get()[0] = now;
            return new Caller(now, now, null, null);
        }
        CacheRequest request = request();
        restartIfWithoutData(request);
        return new Caller(now, boundSince(request), null, request);
    }

    static void restartIfWithoutData() {
        restartIfWithoutData(request());
    }

    /* An unbound thread says nothing about its request, whose persistence context may be suspended or on another thread. */
    private static void restartIfWithoutData(@Nullable CacheRequest request) {
        long now = Ticks.now();
        if (boundSince(request) == now
                || TransactionSynchronizationManager.isActualTransactionActive()
                || isUnbound()) {
            return;
        }
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (holdsData(resource) && !PersistenceContexts.isEmpty(resource)) {
                return;
            }
        }
        LAST_UNBOUND.get()[0] = now;
        if (request != null) {
            request.restart();
        }
    }

    private static Callbacks open(@Nullable Begin begin) {
        /* Without an actual transaction, as with the propagation SUPPORTS, each write is committed at once. */
        boolean isActual = TransactionSynchronizationManager.isActualTransactionActive();
        boolean isReadOnly = !isActual || TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        long began = begin != null ? begin.time : isActual ? LAST_UNBOUND.get()[0] : Ticks.now();
        CacheTransaction transaction;
        if (begin != null ? begin.isUnbound : isUnbound()) {
            transaction = new CacheTransaction(began, began, isReadOnly, null);
        } else {
            CacheRequest request = request();
            restartIfWithoutData(request);
            transaction = new CacheTransaction(began, boundSince(request), isReadOnly, request);
        }
        Callbacks callbacks = new Callbacks(transaction, begin != null);
        CURRENT.set(callbacks);
        return callbacks;
    }

    private static boolean isUnbound() {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            return false;
        }
        Map<Object, Object> resources = TransactionSynchronizationManager.getResourceMap();
        return resources.isEmpty() || resources.values().stream().noneMatch(SpringTransactions::holdsData);
    }

    /* The thread of a message listener has a session of its broker during every call, which says nothing about the age of its data. */
    private static boolean holdsData(Object resource) {
        String type = resource.getClass().getName();
        return type.startsWith("org.springframework.orm.") || type.startsWith("org.springframework.jdbc.");
    }

    private static @Nullable CacheRequest request() {
        return HAS_REQUESTS ? RequestStart.ofThisThread() : null;
    }

    private static long boundSince(@Nullable CacheRequest request) {
        return request != null ? request.snapshot() : LAST_UNBOUND.get()[0];
    }

    private record Callbacks(CacheTransaction transaction, boolean isBeginKnown) implements TransactionSynchronization {

        /** The application's listeners for the end of the transaction find its evictions done. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            CURRENT.remove();
        }

        @Override
        public void resume() {
            CURRENT.set(this);
            LAST_UNBOUND.get()[0] = transaction.snapshot;
        }

        @Override
        public void savepointRollback(Object savepoint) {
            transaction.discardValues();
        }

        @Override
        public void afterCompletion(int status) {
            if (equals(CURRENT.get())) {
                CURRENT.remove();
                /* A manager that is no bean reports no begin, so this end has to stand for the begin of the thread's next transaction.
                 * A transaction that has evicted is left out, since a suspended one around it would not see its writes. */
                if (!isBeginKnown && !transaction.hasEvicted()) {
                    LAST_UNBOUND.get()[0] = Ticks.now();
                }
            }
            transaction.end(status == STATUS_COMMITTED);
        }
    }
}
