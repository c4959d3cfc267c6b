// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;
import org.jspecify.annotations.Nullable;

/** A value with listeners. Each gets the values in order, one call at a time, and skips those that it is too slow for. Thread-safe. */
final class Observed<T> {

    private final Executor executor;
    private List<Listener> listeners = List.of();
    private volatile T value;

    Observed(T first, Executor executor) {
        value = first;
        this.executor = executor;
    }

    T get() {
        return value;
    }

    synchronized void set(T next) {
        if (!next.equals(value)) {
            value = next;
            listeners.forEach(Listener::wake);
        }
    }

    synchronized Subscription listen(Consumer<? super T> consumer) {
        Listener listener = new Listener(Objects.requireNonNull(consumer, "listener"));
        listeners = new ArrayList<>(listeners);
        listeners.add(listener);
        listener.wake();
        return () -> remove(listener);
    }

    private synchronized void remove(Listener listener) {
        listener.isClosed = true;
        listeners.remove(listener);
    }

    synchronized boolean hasListeners() {
        return !listeners.isEmpty();
    }

    private final class Listener implements Runnable {

        private final Consumer<? super T> consumer;
        private final AtomicInteger wakes = new AtomicInteger();
        private @Nullable T last;
        private volatile boolean isClosed;

        Listener(Consumer<? super T> consumer) {
            this.consumer = consumer;
        }

        void wake() {
            if (wakes.getAndIncrement() == 0) {
                executor.execute(this);
            }
        }

        @Override
        public void run() {
            for (int seen = wakes.get(); seen > 0; seen = wakes.addAndGet(-seen)) {
                T latest = value;
                try {
                    if (!isClosed && !latest.equals(last)) {
                        last = latest;
                        consumer.accept(latest);
                    }
                } catch (RuntimeException | Error failure) {
                    Client.LOGGER.log(Level.ERROR, "a listener has failed", failure);
                }
            }
        }
    }
}
