// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has happened to the writes of one service. It is kept in the process of the test, which has no shortage. */
final class Ledger implements Event.Sink {

    private final String writer;
    private final Map<Event, BitSet> writes = new EnumMap<>(Event.class);

    Ledger(String writer) {
        this.writer = writer;
        for (Event event : Event.values()) {
            writes.put(event, new BitSet());
        }
    }

    static String element(String writer, int write) {
        return writer + "-" + write;
    }

    @Override
    public synchronized void record(Event event, int write) {
        writes.get(event).set(write);
    }

    /** Returns the elements of the writes that have had an event. */
    synchronized Set<String> with(Event event) {
        return writes.get(event).stream()
                .mapToObj(write -> element(writer, write))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the elements of the writes whose call or future has not ended. */
    synchronized Set<String> open() {
        Set<String> open = with(Event.BEGUN);
        Stream.of(Event.THROWN, Event.ACKNOWLEDGED, Event.FAILED)
                .map(this::with)
                .forEach(open::removeAll);
        return open;
    }

    @Override
    public synchronized String toString() {
        return Stream.of(Event.values())
                .map(event ->
                        writes.get(event).cardinality() + " " + event.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", ", "the writes of " + writer + ": ", ""));
    }
}
