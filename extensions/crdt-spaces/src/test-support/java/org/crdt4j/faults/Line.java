// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;

/** The line from one process to a real store. It can hold a call, lose its answer, or be cut. Closing it leaves the store open. */
public final class Line {

    /** A call that is held. */
    public static final class Held {
        private final CompletableFuture<Void> arrived = new CompletableFuture<>();
        private final CompletableFuture<Boolean> verdict = new CompletableFuture<>();

        private volatile Exception failure = new StoreException("the connection broke", null);

        public void awaitArrival() {
            Processes.done(arrived);
        }

        public void resume() {
            verdict.complete(true);
        }

        public void fail() {
            verdict.complete(false);
        }

        public void fail(Exception thrown) {
            failure = thrown;
            fail();
        }

        private void pass() throws Exception {
            arrived.complete(null);
            if (!verdict.orTimeout(2, TimeUnit.MINUTES).join()) {
                throw failure;
            }
        }
    }

    private static final String CHANGES = "append of changes";

    private final Map<String, Held> before = new ConcurrentHashMap<>();
    private final Map<String, Held> after = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> calls = new ConcurrentHashMap<>();
    private final Set<Held> all = ConcurrentHashMap.newKeySet();
    private volatile Store real;
    private volatile Store lagging;
    private final AtomicInteger laggingReads = new AtomicInteger();
    private volatile Store.Lease lease;
    private volatile boolean isClosed;
    private volatile boolean isCut;
    private volatile boolean isDeaf;
    private volatile Store.Subscription hints = () -> {};

    public Line(Store real) {
        this.real = real;
    }

    /** Waits for a condition, with a limit of minutes. */
    public static void until(BooleanSupplier condition) {
        await(condition, () -> "the condition did not become true");
    }

    /** Waits for a condition on an object. A failure shows the object as it is at the end of the wait. */
    public static void until(Object observed, BooleanSupplier condition) {
        await(condition, () -> "the condition did not become true for " + observed);
    }

    private static void await(BooleanSupplier condition, Supplier<String> problem) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw gaveUp(problem.get());
            }
            LockSupport.parkNanos(500_000);
        }
    }

    /** Returns the failure of a wait that has taken too long. It shows what all threads are doing, and which locks they hold. */
    public static AssertionError gaveUp(String problem) {
        StringBuilder text = new StringBuilder(problem);
        for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(true, true)) {
            text.append("\n\n").append(thread.getThreadName()).append(' ').append(thread.getThreadState());
            if (thread.getLockOwnerName() != null) {
                text.append(" for a lock of ").append(thread.getLockOwnerName());
            }
            for (StackTraceElement frame : thread.getStackTrace()) {
                text.append("\n    ").append(frame);
            }
        }
        return new AssertionError(text);
    }

    public Store store() {
        return proxy(Store.class, (proxy, method, arguments) -> {
            if (method.getName().equals("close")) {
                hints.close();
                isClosed = true;
                return null;
            } else if (method.getName().equals("listen")) {
                hints = isDeaf ? hints : listen((Store.Listener) arguments[0]);
                return hints;
            }
            boolean lags =
                    method.getName().equals("read") && laggingReads.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
            boolean wasCut = isCut;
            Store called = real;
            Object result = call(lags ? lagging : called, method, arguments, () -> wasCut && called != real);
            if (result instanceof Store.Lease taken) {
                lease = taken;
                return behindLine(taken);
            }
            return result instanceof Optional<?> idle ? idle.map(each -> behindLine((Store.Lease) each)) : result;
        });
    }

    /* Returns when the store listens. A later beginning would cause a poll, whose calls could be held in place of others. */
    private Store.Subscription listen(Store.Listener listener) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        Store.Subscription subscription = real.listen(proxy(Store.Listener.class, (proxy, method, arguments) -> {
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            Object result = method.invoke(listener, arguments);
            if (method.getName().equals("listening")) {
                begun.complete(null);
            }
            return result;
        }));
        Processes.done(begun);
        return subscription;
    }

    private Store.Lease behindLine(Store.Lease taken) {
        Store giver = real;
        return proxy(Store.Lease.class, (proxy, method, arguments) -> {
            boolean wasCut = isCut;
            if (method.getName().equals("identity")) {
                return taken.identity();
            } else if (method.getName().equals("append") && giver != real && !wasCut) {
                throw new FencedException(true);
            }
            return call(taken, method, arguments, () -> wasCut && giver != real);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /* A call that began during an outage must not reach the old primary, even if a failover ends the outage meanwhile. */
    private Object call(Object target, Method method, Object[] arguments, BooleanSupplier isOvertaken)
            throws Throwable {
        String name = isQuestion(method, arguments) ? "head" : method.getName();
        calls.computeIfAbsent(name, key -> new AtomicInteger()).incrementAndGet();
        pass(before.remove(name));
        if (name.equals("append") && !((List<?>) arguments[0]).isEmpty()) {
            pass(before.remove(CHANGES));
        }
        if (isCut || isOvertaken.getAsBoolean()) {
            throw new StoreException("the line is cut", null);
        }
        try {
            Object result = method.invoke(target, arguments);
            pass(after.remove(name));
            return result;
        } catch (InvocationTargetException failure) {
            throw failure.getCause();
        }
    }

    /* An append without changes and marks only asks for heads, so tests know it by another name. */
    private static boolean isQuestion(Method method, Object[] arguments) {
        return method.getName().equals("append")
                && arguments[0] instanceof List<?> batch
                && !batch.isEmpty()
                && batch.stream()
                        .map(Store.Append.class::cast)
                        .allMatch(
                                each -> each.changes().isEmpty() && each.marks().isEmpty());
    }

    /** Lets a standby answer the next reads. */
    public void readFrom(Store standby, int reads) {
        lagging = standby;
        laggingReads.set(reads);
    }

    /** Promotes a standby. It sends no notifications, and refuses the earlier leases as a database does after a restore. */
    public void failOverTo(Store standby) {
        hints.close();
        real = standby;
    }

    private static void pass(Held held) throws Exception {
        if (held != null) {
            held.pass();
        }
    }

    /** Holds the next call of a method before the store gets it. */
    public Held holdBefore(String method) {
        Held held = new Held();
        all.add(held);
        before.put(method, held);
        return held;
    }

    /** Holds the next commit that is more than a renewal of the lease. */
    public Held holdCommitOfChanges() {
        return holdBefore(CHANGES);
    }

    /** Whether the process has closed its store. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Holds the answer to the next call of a method. */
    public Held holdAfter(String method) {
        Held held = new Held();
        all.add(held);
        after.put(method, held);
        return held;
    }

    public int calls(String method) {
        return calls.computeIfAbsent(method, key -> new AtomicInteger()).get();
    }

    public void cut() {
        isCut = true;
    }

    /** Ends an outage, and lets all held calls go on. */
    public void mend() {
        isCut = false;
        all.forEach(Held::resume);
    }

    /** Passes no notifications on; to be called before the spaces are opened. */
    public Line deaf() {
        isDeaf = true;
        return this;
    }

    /** Frees the identity of the process without telling it, as the end of its lease does for the next process that starts. */
    public void loseLease() {
        lease.release();
    }
}
