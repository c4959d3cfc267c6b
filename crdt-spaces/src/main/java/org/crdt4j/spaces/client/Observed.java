// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.SerialQueue;
import org.jspecify.annotations.Nullable;

/**
 * A value with listeners. Each listener has a queue of its own. It gets the values in order, and skips those for which it is too slow.
 * Thread-safe, but only one thread at a time may set the value.
 */
final class Observed<T> {

    private final Executor callbacks;
    private final Set<Listener> listeners = ConcurrentHashMap.newKeySet(1);
    private volatile T value;

    Observed(T first, Executor callbacks) {
        value = first;
        this.callbacks = callbacks;
    }

    T get() {
        return value;
    }

    void set(T next) {
        if (!next.equals(value)) {
            value = next;
            listeners.forEach(listener -> listener.callSoon.run());
        }
    }

    Subscription listen(Consumer<? super T> consumer) {
        Listener listener = new Listener(Objects.requireNonNull(consumer, "listener"));
        listeners.add(listener);
        listener.callSoon.run();
        return () -> listeners.remove(listener);
    }

    private final class Listener {

        final Runnable callSoon = SerialQueue.on(callbacks).coalescing(this::call);
        private final Consumer<? super T> consumer;
        private @Nullable T last;

        Listener(Consumer<? super T> consumer) {
            this.consumer = consumer;
        }

        private void call() {
            T latest = value;
            try {
                if (listeners.contains(this) && !latest.equals(last)) {
                    last = latest;
                    ApplicationCode.run(() -> consumer.accept(latest));
                }
            } catch (RuntimeException | Error failure) {
                Client.LOGGER.log(Level.ERROR, "a listener has failed", failure);
            }
        }
    }
}
