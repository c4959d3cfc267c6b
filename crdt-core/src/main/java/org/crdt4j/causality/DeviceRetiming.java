// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;

/**
 * Gives the present time to the writes of a device whose times its server refuses. The written values stay. Each write gets a new event,
 * since an event must not change.
 *
 * <p>Not thread-safe.
 */
@InternalApi
public final class DeviceRetiming {

    private final BiPredicate<Dot, HybridTimestamp> selection;
    private final int most;
    private final Supplier<Dot> events;
    private final Supplier<HybridTimestamp> clock;
    private final MutableCausalContext context = new MutableCausalContext();
    private final Map<Dot, Dot> replaced = new HashMap<>();

    /**
     * Creates an object for some writes.
     *
     * @param selection selects the writes by their events and times
     * @param most the maximum number of writes to change
     * @param events creates new events
     * @param clock creates new times
     */
    public DeviceRetiming(
            BiPredicate<Dot, HybridTimestamp> selection,
            int most,
            Supplier<Dot> events,
            Supplier<HybridTimestamp> clock) {
        this.selection = Objects.requireNonNull(selection, "selection");
        this.most = most;
        this.events = Objects.requireNonNull(events, "events");
        this.clock = Objects.requireNonNull(clock, "clock");
    }

    /**
     * Returns whether a write has to get a new time. The writes of one store have to be replaced in the order of their times.
     *
     * @param dot the event of the write
     * @return whether it is selected and the maximum is not reached
     */
    public boolean isDue(Dot dot, HybridTimestamp time) {
        return selection.test(dot, time) && replaced.size() < most;
    }

    /**
     * Replaces the event of a write.
     *
     * @param dot the event of the write
     * @return the new event
     */
    public Dot replace(Dot dot) {
        Dot next = events.get();
        context.add(dot.replica(), dot.counter());
        context.add(next.replica(), next.counter());
        replaced.put(dot, next);
        return next;
    }

    /**
     * Returns the current event of a write.
     *
     * @param dot its original event
     * @return the event that has replaced it, or the same one
     */
    public Dot current(Dot dot) {
        return replaced.getOrDefault(dot, dot);
    }

    /**
     * Returns the new time for the write that was replaced last.
     *
     * @return a time that the server accepts, later than the previous one
     */
    public HybridTimestamp now() {
        return clock.get();
    }

    /**
     * Returns the number of writes with a new time.
     *
     * @return the number of replaced writes
     */
    public int count() {
        return replaced.size();
    }

    /** Returns the context of the delta: the replaced events and the new ones. */
    public CausalContext context() {
        return context.snapshot();
    }
}
