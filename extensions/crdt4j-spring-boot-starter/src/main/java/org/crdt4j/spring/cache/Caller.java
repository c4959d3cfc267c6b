// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * What a cache knows about the code that calls it. The times are {@link Ticks}.
 *
 * @param began when the call began
 * @param snapshot the earliest time at which the caller may have read the data that it sees. A transaction and a persistence context
 *     answer with what they have read earlier
 * @param transaction that of the caller, if it has one
 * @param request that of the caller, if it may use the persistence context of that request
 */
record Caller(
        long began,
        long snapshot,
        @Nullable CacheTransaction transaction,
        @Nullable CacheRequest request) {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager", Caller.class.getClassLoader());

    static Caller current() {
        long now = Ticks.now();
        return HAS_TRANSACTIONS ? SpringTransactions.callerAt(now) : new Caller(now, now, null, null);
    }

    /** Lets a request that has loaded no entity fill the cache after its own eviction, as it does to warm the cache up. */
    void afterEviction() {
        if (request != null) {
            SpringTransactions.restartIfWithoutData();
        }
    }

    /** Returns the same call as if it had neither a transaction nor a persistence context. */
    Caller withoutDatabase() {
        return new Caller(began, began, null, null);
    }

    boolean maySeeUncommittedData() {
        return transaction != null && transaction.mayHaveWritten();
    }
}
