// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.Objects;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;

/**
 * Gives new dots to the content that a repair or a {@link Revival} brings back, and records the dots that they replace. The content could
 * not stay under its old dots, since a replica that has seen a dot and does not hold it treats it as removed.
 *
 * <p>Not thread-safe.
 */
@InternalApi
public final class RepairDots {

    private final Supplier<Dot> events;
    private final MutableCausalContext context = new MutableCausalContext();
    private long count;

    /**
     * Creates an object without any replaced dots.
     *
     * @param events creates new events
     */
    public RepairDots(Supplier<Dot> events) {
        this.events = Objects.requireNonNull(events, "events");
    }

    /**
     * Records dots that are replaced by new ones.
     *
     * @param store contains the replaced dots
     */
    public void replace(DotStore<?> store) {
        store.forEachDot(context::add);
        count++;
    }

    /**
     * Creates a new event for replaced content.
     *
     * @return its dot
     */
    public Dot next() {
        Dot dot = events.get();
        context.add(dot.replica(), dot.counter());
        count++;
        return dot;
    }

    /**
     * Returns the number of calls of {@link #replace} and {@link #next} so far; if it grows, there was a difference.
     */
    public long count() {
        return count;
    }

    /** Returns the context of the delta: all replaced dots and the new ones. */
    public CausalContext context() {
        return context.snapshot();
    }
}
