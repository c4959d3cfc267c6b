// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.RefusedEvents;
import org.crdt4j.replica.ReplicaObjects;

/** One of the four systems: its traffic, its use of the library, and a central computation that uses only the list of events. */
public interface Application {

    Lateness LATENESS = Lateness.of(Duration.ofHours(20));

    /** Sends the events of one new subject, such as a payment. */
    void produce(int number, Instant time, Random random, Consumer<Event> queue);

    Arrival consume(ReplicaObjects replica, Event event);

    /** Returns whether an event counts at a time although it is older than the lateness, whatever the node has. */
    default boolean countsLate(Event event, Instant now) {
        return false;
    }

    /** Returns whether an event counts at any age because of what a node has. */
    default boolean hasSubject(ReplicaObjects replica, Event event) {
        return false;
    }

    /** Returns whether the upkeep has forgotten an event that is still timely, so that its repetition is new. */
    default boolean isForgotten(Event event, List<Event> withItsId, Instant now) {
        return false;
    }

    void upkeep(Site node, Action<Object> outbox, Traffic traffic);

    /** Returns the name of its object. */
    String name();

    RefusedEvents refused(ReplicaObjects replica);

    void delete(ReplicaObjects replica);

    void listen(ReplicaObjects replica, Mirror mirror);

    /** Returns what the reads show for the subjects of some events, in the form of the {@link Mirror}. */
    Map<String, ?> read(ReplicaObjects replica, Collection<Event> events);

    /** Compares what a node shows with the events that it has. */
    void check(Site node, List<Event> ledger);

    /** Returns the keys of the actions that have to run because of the events that a node has. */
    default Set<String> requiredActions(Site node, List<Event> ledger) {
        return Set.of();
    }

    /** Returns the keys of the actions that may have run in the end. */
    default Set<String> allowedActions(Site node, List<Event> ledger) {
        return requiredActions(node, ledger);
    }

    /** Joins all pages. Each is read with the cursor of the last item so far, and the first with an empty text. */
    static <T> List<T> allPages(Function<String, List<T>> pageAfter, Function<T, String> cursor) {
        List<T> all = new ArrayList<>();
        List<T> page = pageAfter.apply("");
        while (all.addAll(page)) {
            page = pageAfter.apply(cursor.apply(page.get(page.size() - 1)));
        }
        return all;
    }
}
