// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The events that are visible at one replica, and the events that each of them had seen: the only input of a {@link Specification}.
 *
 * <p>Deltas arrive in any order, so an event can be visible before the events that it had seen. {@link #past} gives access to those.
 *
 * @param <O> the operations
 */
public final class History<O> {

    private final List<Event<O>> all;
    private final VisibleEvents sight;
    private final boolean wholeOnly;

    History(List<Event<O>> all, VisibleEvents sight) {
        this(all, sight, false);
    }

    private History(List<Event<O>> all, VisibleEvents sight, boolean wholeOnly) {
        this.all = all;
        this.sight = sight;
        this.wholeOnly = wholeOnly;
    }

    private BitSet seenIn(VisibleEvents view) {
        return wholeOnly ? view.whole() : view.visible();
    }

    /**
     * Returns the visible events.
     *
     * @return the events; each comes after all events that it has seen
     */
    public List<Event<O>> events() {
        return at(seenIn(sight));
    }

    /**
     * Returns the operations of the visible events.
     *
     * @return the operations, in the order of {@link #events}
     */
    public Stream<O> operations() {
        return events().stream().map(Event::operation);
    }

    /**
     * Returns the visible events that no visible event ends. An event can end only events that remained in the view of its author, not
     * those that had already ended there.
     *
     * @param ends whether its first argument, which has seen the second, ends the effect of the second
     */
    public List<Event<O>> remaining(BiPredicate<Event<O>, Event<O>> ends) {
        return survivors((event, seen) -> {
            List<Event<O>> left = new ArrayList<>(seen);
            left.removeIf(earlier -> ends.test(event, earlier));
            left.add(event);
            return left;
        });
    }

    /**
     * Returns the visible events that survive, by a rule in which an event may also end itself, such as a write that is older than one its
     * author had seen.
     *
     * @param rule returns the events that survive an event, given the event and the survivors in the view of its author; a subset of both
     * @return the events that survive all visible events
     */
    public List<Event<O>> survivors(BiFunction<Event<O>, List<Event<O>>, List<Event<O>>> rule) {
        List<BitSet> ended = new ArrayList<>();
        for (Event<O> event : all) {
            BitSet seen = without(seenIn(event.past()), ended);
            BitSet ending = (BitSet) seen.clone();
            ending.set(event.index());
            rule.apply(event, at(seen)).forEach(survivor -> ending.clear(survivor.index()));
            ended.add(ending);
        }
        return at(without(seenIn(sight), ended));
    }

    private List<Event<O>> at(BitSet indexes) {
        List<Event<O>> events = new ArrayList<>(indexes.cardinality());
        for (int index = indexes.nextSetBit(0); index >= 0; index = indexes.nextSetBit(index + 1)) {
            events.add(all.get(index));
        }
        return Collections.unmodifiableList(events);
    }

    private static BitSet without(BitSet events, List<BitSet> ended) {
        BitSet left = (BitSet) events.clone();
        for (int index = events.nextSetBit(0); index >= 0; index = events.nextSetBit(index + 1)) {
            left.andNot(ended.get(index));
        }
        return left;
    }

    /**
     * Returns the view of the author of an event.
     *
     * @return the history that was visible to the author when it created the event, without the event
     */
    public History<O> past(Event<O> event) {
        return new History<>(all, event.past(), wholeOnly);
    }

    /**
     * Returns the history without events that arrived only in part, see {@link Subject#carrying}.
     *
     * @return the events whose own delta arrived; the same holds for their pasts
     */
    public History<O> whole() {
        return new History<>(all, sight, true);
    }

    /**
     * Returns the history under causal delivery: an event counts only if all events that had taken effect at its author count too.
     *
     * @return the events that are not held back; the same holds for their pasts
     */
    public History<O> inEffect() {
        List<Event<O>> events = new ArrayList<>();
        for (Event<O> event : all) {
            VisibleEvents past = inEffect(event.past(), events);
            events.add(new Event<>(event.index(), event.origin(), event.operation(), event.dots(), event.time(), past));
        }
        return new History<>(events, inEffect(sight, events), wholeOnly);
    }

    /* events come after all events that they have seen */
    private static <O> VisibleEvents inEffect(VisibleEvents view, List<Event<O>> events) {
        VisibleEvents sight = VisibleEvents.nothing();
        view.visible().stream().forEach(index -> {
            BitSet lacking = (BitSet) events.get(index).past().visible().clone();
            lacking.andNot(sight.visible());
            if (lacking.isEmpty()) {
                sight.add(index);
            }
        });
        return sight;
    }

    /**
     * Returns the history of a part, for instance of one key of a map.
     *
     * @param <P> the operations of the part
     * @param parts maps an operation to its operations on the part, in order; empty if it does not concern the part
     * @return the history of the part; if an event has several operations, each has seen the previous ones
     */
    public <P> History<P> project(Function<? super O, ? extends List<? extends P>> parts) {
        List<Event<P>> projected = new ArrayList<>();
        List<BitSet> images = new ArrayList<>();
        for (Event<O> event : all) {
            BitSet image = new BitSet();
            VisibleEvents past = image(event.past(), images);
            for (P part : parts.apply(event.operation())) {
                int index = projected.size();
                projected.add(new Event<>(index, event.origin(), part, event.dots(), event.time(), past));
                past.add(index);
                image.set(index);
            }
            images.add(image);
        }
        return new History<>(projected, image(sight, images), wholeOnly);
    }

    private static VisibleEvents image(VisibleEvents sight, List<BitSet> images) {
        VisibleEvents image = VisibleEvents.nothing();
        sight.visible().stream().forEach(index -> image.visible().or(images.get(index)));
        sight.whole().stream().forEach(index -> image.whole().or(images.get(index)));
        return image;
    }

    @Override
    public String toString() {
        return events().toString();
    }
}
