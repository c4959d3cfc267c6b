// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.threads.ThreadStarts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A caller in a transaction gets the outcome of the store, also in a lack of heap or threads. */
final class OutsideTransactionsTest {

    private final OutsideTransactions calls = new OutsideTransactions();

    @BeforeEach
    void beginTransaction() {
        TransactionSynchronizationManager.initSynchronization();
    }

    @AfterEach
    void endTransaction() {
        TransactionSynchronizationManager.clearSynchronization();
        calls.close();
    }

    private List<String> list(Supplier<List<String>> answer) {
        Store store = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> answer.get());
        return calls.keep(store).list("", "", 10);
    }

    @Test
    @SuppressWarnings("try") // the refusal only has to be closed
    void call_waitsForAThread_andKeepsAnInterruption() {
        AtomicInteger starts = new AtomicInteger();
        try (var _ = ThreadStarts.refuse(name -> name.equals("crdt4j-store") && starts.incrementAndGet() == 1)) {
            Thread.currentThread().interrupt();
            List<String> threads = list(() -> List.of(Thread.currentThread().getName()));
            assertTrue(Thread.interrupted());
            assertEquals(List.of("crdt4j-store"), threads);
            assertEquals(2, starts.get());
        }
    }

    @Test
    void lackOfHeap_reachesTheCaller_andTheNextCallWorks() {
        OutOfMemoryError shortage = new OutOfMemoryError("Java heap space");
        assertSame(
                shortage,
                assertThrows(
                        OutOfMemoryError.class,
                        () -> list(() -> {
                            throw shortage;
                        })));
        assertEquals(List.of("user/ann"), list(() -> List.of("user/ann")));
    }
}
