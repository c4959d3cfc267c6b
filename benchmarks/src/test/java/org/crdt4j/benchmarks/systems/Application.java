// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.systems;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Lateness;
import org.crdt4j.replica.ReplicaObjects;

/** One of the four systems: its traffic, its use of the library, and a central computation that uses only the list of events. */
interface Application {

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

    void upkeep(Node node, Action<Object> outbox, Consumer<Event> queue);

    /** Compares what a node shows with the events that it has. */
    void check(Node node, List<Event> ledger);

    /** Returns the keys of the actions that have to run because of the events that a node has. */
    default Set<String> requiredActions(Node node, List<Event> ledger) {
        return Set.of();
    }

    /** Returns the keys of the actions that may have run in the end. */
    default Set<String> allowedActions(Node node, List<Event> ledger) {
        return requiredActions(node, ledger);
    }
}
