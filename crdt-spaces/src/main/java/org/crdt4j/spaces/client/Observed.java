// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.platform.Logger.Level;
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
    private final Set<Listener<?>> listeners = ConcurrentHashMap.newKeySet(1);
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
        return listen(Function.identity(), consumer);
    }

    /** Calls a listener whenever a part of the value has changed. */
    <P> Subscription listen(Function<T, P> part, Consumer<? super P> consumer) {
        Listener<P> listener = new Listener<>(part, Objects.requireNonNull(consumer, "listener"));
        listeners.add(listener);
        listener.callSoon.run();
        return () -> listeners.remove(listener);
    }

    private final class Listener<P> {

        final Runnable callSoon = SerialQueue.on(callbacks).coalescing(this::call);
        private final Function<T, P> part;
        private final Consumer<? super P> consumer;
        private @Nullable P last;

        Listener(Function<T, P> part, Consumer<? super P> consumer) {
            this.part = part;
            this.consumer = consumer;
        }

        private void call() {
            P latest = part.apply(value);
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
