// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.crdt4j.platform.RetryingLock;
import org.crdt4j.platform.VirtualWaiters;
import org.junit.jupiter.api.function.Executable;

/** The program of {@link VirtualThreadsTest}. It needs two carriers, and fails if a virtual thread throws or does not end. */
@SuppressWarnings({"LockNotBeforeTry", "UnnecessaryAsync", "WaitNotInLoop"}) // the scenarios lock in unusual ways
final class PinnedThreads {

    private final List<CompletableFuture<Void>> running = new ArrayList<>();

    private PinnedThreads() {}

    public static void main(String[] arguments) throws Exception {
        PinnedThreads program = new PinnedThreads();
        program.requestsWithAListener();
        program.updatesThatLog();
        program.manyWaitersBehindAnUpdate();
        program.updateThatWaitsForAnotherReplica();
        program.failedAndNestedUpdates();
        for (boolean isFair : List.of(false, true)) {
            program.firstWaiterWithoutACarrier(new RetryingLock(isFair));
            program.signalledWaiterWithoutACarrier(new RetryingLock(isFair));
            program.timeoutsAndInterruptions(new RetryingLock(isFair));
        }
        if (Runtime.version().feature() == 21) { // JDK 25 adds no carrier for a pinned thread
            program.holderWithoutACarrier();
        }
    }

    private void requestsWithAListener() throws Exception {
        Replica replica = Replica.builder("eu").open();
        replica.onChange("", change -> {});
        ReplicatedCounterMap<String> visits = replica.counterMap("visits");
        visits.increment("bob");
        for (int client = 0; client < 50; client++) {
            start(() -> {
                Map<Integer, Long> own = new ConcurrentHashMap<>();
                for (int request = 0; request < 100; request++) {
                    visits.increment("ann");
                    assertEquals(1, visits.get("bob"));
                    own.computeIfAbsent(request / 4, absent -> {
                        visits.increment("ann");
                        return visits.get("ann");
                    });
                }
            });
        }
        awaitAll();
        assertEquals(50 * 125, visits.get("ann"));
    }

    private void updatesThatLog() throws Exception {
        Replica replica = Replica.builder("eu").open();
        Lock logger = new ReentrantLock();
        logger.lock();
        startUntilItWaits(() -> pass(logger));
        for (int update = 0; update < 2; update++) {
            startUntilItWaits(() -> replica.update(tx -> {
                tx.counter("orders").increment();
                pass(logger);
            }));
        }
        logger.unlock();
        awaitAll();
        assertEquals(2, replica.counter("orders").value());
    }

    /* The free carrier is held up for a while, so that all waiters find their probes late. They must still leave it to other threads. */
    private void manyWaitersBehindAnUpdate() throws Exception {
        Replica replica = Replica.builder("eu").open();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        startUntilItWaits(() -> replica.update(tx -> answer.join()));
        for (int round = 0; round < 10; round++) {
            for (int waiter = 0; waiter < 20; waiter++) {
                start(() -> replica.counter("orders").increment());
            }
            Object monitor = new Object();
            startUntilItWaits(() -> {
                        synchronized (monitor) {
                            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(30));
                        }
                    })
                    .join();
        }
        start(() -> answer.complete(null));
        awaitAll();
        assertEquals(200, replica.counter("orders").value());
    }

    private void updateThatWaitsForAnotherReplica() throws Exception {
        Replica one = Replica.builder("one").open();
        Replica other = Replica.builder("other").open();
        CompletableFuture<Long> entered = new CompletableFuture<>();
        long start = System.nanoTime();
        startUntilItWaits(() -> one.update(tx -> entered.join()));
        start(() -> other.update(tx -> entered.complete(System.nanoTime())));
        awaitAll();
        assertTrue(entered.join() - start >= TimeUnit.SECONDS.toNanos(1), "the last carrier was taken at once");
    }

    private void failedAndNestedUpdates() throws Exception {
        Replica one = Replica.builder("one").open();
        Replica other = Replica.builder("other").open();
        for (int thread = 0; thread < 2; thread++) {
            start(() -> {
                assertThrows(StackOverflowError.class, () -> readForEver(one));
                assertThrows(IllegalStateException.class, () -> one.update(tx -> one.close()));
                Thread.currentThread().interrupt();
                one.update(tx -> other.counter("orders").increment());
                assertTrue(Thread.interrupted());
            });
        }
        awaitAll();
        assertEquals(2, other.counter("orders").value());
    }

    private static int readForEver(Replica replica) {
        return replica.readTogether(() -> readForEver(replica));
    }

    private void firstWaiterWithoutACarrier(Lock lock) throws Exception {
        lock.lock();
        startUntilItWaits(() -> pass(lock));
        pinBothCarriers(() -> pass(lock));
        lock.unlock();
        pass(lock);
        awaitAll();
    }

    private void signalledWaiterWithoutACarrier(ReentrantLock lock) throws Exception {
        Condition changed = lock.newCondition();
        AtomicBoolean isReady = new AtomicBoolean();
        Executable waiter = () -> {
            lock.lock();
            lock.lock();
            while (!isReady.get()) {
                changed.awaitUninterruptibly();
            }
            assertEquals(2, lock.getHoldCount());
            lock.unlock();
            lock.unlock();
        };
        startUntilItWaits(waiter);
        pinBothCarriers(waiter);
        lock.lock();
        isReady.set(true);
        changed.signalAll();
        lock.unlock();
        awaitAll();
    }

    private void timeoutsAndInterruptions(ReentrantLock lock) throws Exception {
        lock.lock();
        start(() -> assertFalse(lock.tryLock(20, TimeUnit.MILLISECONDS)));
        startUntilItWaits(() -> assertThrows(InterruptedException.class, lock::lockInterruptibly))
                .interrupt();
        awaitAll();
        startUntilItWaits(() -> {
                    lock.lock();
                    assertThrows(InterruptedException.class, lock.newCondition()::await);
                    assertFalse(lock.newCondition().await(1, TimeUnit.MILLISECONDS));
                    lock.unlock();
                })
                .interrupt();
        lock.unlock();
        awaitAll();
        assertFalse(lock.isLocked());
    }

    private void holderWithoutACarrier() throws Exception {
        Lock lock = new RetryingLock();
        CompletableFuture<String> database = new CompletableFuture<>();
        CompletableFuture<String> loaded = new CompletableFuture<>();
        startUntilItWaits(() -> {
            lock.lock();
            loaded.complete(database.join());
            lock.unlock();
        });
        pinBothCarriers(() -> pass(lock));
        pinBothCarriers(() -> assertEquals("row", VirtualWaiters.join(loaded)));
        pinBothCarriers(() -> {
            VirtualWaiters.poll(loaded::isDone);
            assertTrue(loaded.isDone());
        });
        database.complete("row");
        awaitAll();
    }

    private static void pass(Lock lock) {
        lock.lock();
        lock.unlock();
    }

    private void pinBothCarriers(Executable work) throws Exception {
        for (int carrier = 0; carrier < 2; carrier++) {
            Object monitor = new Object();
            startUntilItWaits(() -> {
                synchronized (monitor) {
                    work.execute();
                }
            });
        }
    }

    private Thread startUntilItWaits(Executable work) throws Exception {
        Thread thread = start(work);
        long start = System.nanoTime();
        while (thread.getState() == Thread.State.RUNNABLE) {
            assertTrue(System.nanoTime() - start < TimeUnit.MINUTES.toNanos(1), "a thread gets no carrier");
            thread.join(1);
        }
        return thread;
    }

    private Thread start(Executable work) throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        running.add(end);
        Runnable task = () -> {
            try {
                work.execute();
                end.complete(null);
            } catch (Throwable failure) {
                end.completeExceptionally(failure);
            }
        };
        return (Thread)
                Thread.class.getMethod("startVirtualThread", Runnable.class).invoke(null, task);
    }

    private void awaitAll() throws Exception {
        for (CompletableFuture<Void> end : running) {
            end.get(1, TimeUnit.MINUTES);
        }
        running.clear();
    }
}
