// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Application code that receives messages or alarms. No sink waits for another, or for the listeners of objects. Thread-safe; callers that publish hold the
 * replica's lock.
 *
 * @param <T> the items that a sink receives
 */
final class Sinks<T> {

    private record Sink<T>(Recipient<T> recipient, CallbackQueue callbacks, BooleanSupplier isPaused) {}

    private final ListenerCalls calls;
    private final Listeners listeners;
    private final List<Sink<T>> sinks = new CopyOnWriteArrayList<>();

    Sinks(ListenerCalls calls, Listeners listeners) {
        this.calls = calls;
        this.listeners = listeners;
    }

    Subscription add(Consumer<? super T> code) {
        return add(code, () -> false);
    }

    /** Adds a sink that misses the items which are published while it is paused. */
    Subscription add(Consumer<? super T> code, BooleanSupplier isPaused) {
        Sink<T> added = new Sink<>(new Recipient<>(code), calls.forSink(), isPaused);
        sinks.add(added);
        return () -> {
            added.recipient.leave();
            sinks.remove(added);
            calls.remove(added.callbacks);
        };
    }

    boolean isEmpty() {
        return sinks.isEmpty();
    }

    /** Passes an item to all sinks; it is not created if there are none. */
    void tell(Supplier<? extends T> maker) {
        if (sinks.isEmpty()) {
            return;
        }
        T news = maker.get();
        for (Sink<T> sink : sinks) {
            if (sink.callbacks.isFull()) {
                calls.dropped.incrementAndGet();
            } else if (!sink.isPaused.getAsBoolean()) {
                sink.callbacks.add(listeners.call(sink.recipient, () -> sink.recipient.accept(news)));
            }
        }
    }
}
