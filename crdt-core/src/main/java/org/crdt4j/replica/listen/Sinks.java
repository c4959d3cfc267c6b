// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;

/**
 * Application code that receives messages or alarms. No sink waits for another, or for the listeners of objects. Thread-safe; callers that publish hold the
 * replica's lock.
 *
 * @param <T> the items that a sink receives
 */
public final class Sinks<T> {

    private record Sink<T>(Recipient<T> recipient, CallbackQueue callbacks, BooleanSupplier isPaused) {}

    private final Callbacks calls;

    /* Each change replaces this list. A CopyOnWriteArrayList would add 40 bytes to each replica. */
    private volatile List<Sink<T>> sinks = List.of();

    public Sinks(Callbacks calls) {
        this.calls = calls;
    }

    public Subscription add(Consumer<? super T> code) {
        return add(code, () -> false);
    }

    /** Adds a sink that misses the items which are published while it is paused. */
    public Subscription add(Consumer<? super T> code, BooleanSupplier isPaused) {
        return add(List.of(), code, isPaused);
    }

    /** Adds a sink that first receives some items. Callers hold the replica's lock. */
    public Subscription addAfter(List<T> first, Consumer<? super T> code) {
        return add(first, code, () -> false);
    }

    private Subscription add(List<T> first, Consumer<? super T> code, BooleanSupplier isPaused) {
        Sink<T> added = new Sink<>(new Recipient<>(code, calls.failures), calls.forSink(), isPaused);
        first.forEach(item -> added.callbacks.add(added.recipient.call(item)));
        change(all -> all.add(added));
        return () -> {
            added.recipient.leave();
            change(all -> all.remove(added));
            calls.remove(added.callbacks);
        };
    }

    private synchronized void change(Consumer<List<Sink<T>>> edit) {
        List<Sink<T>> changed = new ArrayList<>(sinks);
        edit.accept(changed);
        sinks = List.copyOf(changed);
    }

    public boolean isEmpty() {
        return sinks.isEmpty();
    }

    /** Passes an item to all sinks. */
    public void tell(T item) {
        for (Sink<T> sink : sinks) {
            if (sink.callbacks.isFull()) {
                calls.countDropped();
            } else if (!sink.isPaused.getAsBoolean()) {
                sink.callbacks.add(sink.recipient.call(item));
            }
        }
    }
}
