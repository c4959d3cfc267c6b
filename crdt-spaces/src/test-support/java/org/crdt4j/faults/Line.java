// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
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
            arrived.orTimeout(2, TimeUnit.MINUTES).join();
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

    private final Map<String, Held> before = new ConcurrentHashMap<>();
    private final Map<String, Held> after = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> calls = new ConcurrentHashMap<>();
    private final Set<Held> all = ConcurrentHashMap.newKeySet();
    private final Store real;
    private volatile Store.Lease lease;
    private volatile boolean isCut;
    private volatile boolean isDeaf;
    private volatile Store.Subscription hints = () -> {};

    public Line(Store real) {
        this.real = real;
    }

    /** Waits for a condition, with a limit of minutes. */
    public static void until(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("the condition did not become true");
            }
            LockSupport.parkNanos(500_000);
        }
    }

    public Store store() {
        return proxy(Store.class, (proxy, method, arguments) -> {
            if (method.getName().equals("close")) {
                hints.close();
                return null;
            } else if (method.getName().equals("listen")) {
                hints = isDeaf ? hints : listen((Store.Listener) arguments[0]);
                return hints;
            }
            Object result = call(real, method, arguments);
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
        return proxy(
                Store.Lease.class,
                (proxy, method, arguments) ->
                        method.getName().equals("identity") ? taken.identity() : call(taken, method, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private Object call(Object target, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        calls.computeIfAbsent(name, key -> new AtomicInteger()).incrementAndGet();
        pass(before.remove(name));
        if (isCut) {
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
