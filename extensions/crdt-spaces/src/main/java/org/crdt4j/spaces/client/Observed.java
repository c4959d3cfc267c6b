// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Retry;
import org.jspecify.annotations.Nullable;

/**
 * A value with listeners. Each listener has a queue of its own. It gets the values in order, and skips those for which it is too slow.
 * Thread-safe, but only one thread at a time may set the value.
 */
final class Observed<T> {

    private final Executor callbacks;
    private final Set<Listener<?>> listeners = ConcurrentHashMap.newKeySet(1);
    private final Retry callAll = new Retry(() -> listeners.forEach(listener -> listener.callSoon.run()));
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
            callAll.run();
        }
    }

    /** Calls the listeners of the whole value again, because something has changed that the value only counts. Any thread may call it. */
    void repeat() {
        for (Listener<?> listener : listeners) {
            if (listener.isOfWhole) {
                listener.isDue.set(true);
                listener.callSoon.run();
            }
        }
    }

    Subscription listen(Consumer<? super T> consumer) {
        return add(new Listener<T>(Function.identity(), consumer, true));
    }

    /** Calls a listener whenever a part of the value has changed. */
    <P> Subscription listen(Function<T, P> part, Consumer<? super P> consumer) {
        return add(new Listener<P>(part, consumer, false));
    }

    private Subscription add(Listener<?> listener) {
        listeners.add(listener);
        listener.callSoon.run();
        return () -> listeners.remove(listener);
    }

    private final class Listener<P> {

        final Runnable callSoon = SerialQueue.afresh(callbacks).coalescing(this::call);
        final AtomicBoolean isDue = new AtomicBoolean();
        final boolean isOfWhole;
        private final Function<T, P> part;
        private final Consumer<? super P> consumer;
        private @Nullable P last;

        Listener(Function<T, P> part, Consumer<? super P> consumer, boolean isOfWhole) {
            this.part = part;
            this.consumer = Objects.requireNonNull(consumer, "listener");
            this.isOfWhole = isOfWhole;
        }

        private void call() {
            P latest = part.apply(value);
            try {
                if (listeners.contains(this) && (isDue.getAndSet(false) || !latest.equals(last))) {
                    last = latest;
                    ApplicationCode.run(() -> consumer.accept(latest));
                }
            } catch (Throwable failure) {
                Client.LOGGER.log(Level.ERROR, "a listener has failed", failure);
            }
        }
    }
}
