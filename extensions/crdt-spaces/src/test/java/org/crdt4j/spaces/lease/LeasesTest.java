// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.Test;

/** A process whose lease has ended takes another one. */
final class LeasesTest {

    private final CountDownLatch timeout = new CountDownLatch(1);
    private final AtomicInteger failedCalls = new AtomicInteger();
    private volatile boolean isDown;

    private Store connect(Store store) {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (isDown) {
                        failedCalls.incrementAndGet();
                        timeout.await();
                        throw new StoreException("the database does not answer", null);
                    }
                    return method.invoke(store, arguments);
                });
    }

    @Test
    void inAnOutage_allWhoWaitFailWithOneAttempt_andALaterCallTriesAgain() {
        Leases leases = new Leases(connect(new MemoryStore()), Duration.ofHours(1));
        leases.current().end();
        isDown = true;
        List<FutureTask<HeldLease>> calls = Stream.generate(() -> new FutureTask<HeldLease>(leases::current))
                .limit(4)
                .toList();
        for (FutureTask<HeldLease> call : calls) {
            Thread thread = new Thread(call);
            thread.start();
            while (LockSupport.getBlocker(thread) == null && !call.isDone()) {
                Thread.onSpinWait();
            }
        }
        timeout.countDown();

        for (FutureTask<HeldLease> call : calls) {
            assertInstanceOf(
                    StoreException.class,
                    assertThrows(ExecutionException.class, call::get).getCause());
        }
        assertEquals(1, failedCalls.get());
        isDown = false;
        assertFalse(leases.current().isOver());
    }
}
