// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A message of the queue.
 *
 * @param detail the service that answers, the parent of a reply, or the article; otherwise empty
 * @param number the position, the amount, the content, the units, or the hours from an order to its cancellation
 */
public record Event(Kind kind, String id, String detail, int number, Instant time) {

    /** What has happened to the driver, payment, post or order with the ID. */
    public enum Kind {
        MOVED,
        SIGNED_OFF,
        OPENED,
        CONFIRMED,
        REJECTED,
        POSTED,
        EDITED,
        DELETED,
        DELIVERED,
        ADJUSTED,
        CANCELLED,
        ORDERED
    }

    Event shifted(Duration error) {
        return new Event(kind, id, detail, number, time.plus(error));
    }

    static Map<String, List<Event>> byId(List<Event> events) {
        return events.stream().collect(Collectors.groupingBy(Event::id));
    }

    static Optional<Event> latest(Kind kind, List<Event> events) {
        return events.stream().filter(event -> event.kind == kind).max(Comparator.comparing(Event::time));
    }
}
