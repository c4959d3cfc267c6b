// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.replica.message.Message;

/** Pushed events that wait for earlier ones, so that only a lost event has to be sent again, not its successors. Not thread-safe. */
public final class EarlyEvents {

    /* Correctness does not depend on these events: they are neither stored nor in the version. An event that finds no room arrives again with an
     * answer. Waiting events are never evicted: an evicted event would count as new when it arrives again, and be forwarded twice. */

    public static final int MAX_EVENTS = 4_096;
    private static final long MAX_BYTES = 4 << 20;

    private Map<ReplicaId, NavigableMap<Long, Message.AnyPush>> waiting = Collections.emptyMap();
    private int size;
    private long bytes;

    /** Adds an event; returns false if it is a duplicate or there is no room. */
    public boolean add(Message.AnyPush event) {
        long length = event.length();
        if (size == MAX_EVENTS || length > MAX_BYTES - bytes) {
            return false;
        }
        waiting = OnDemand.map(waiting, TreeMap::new);
        if (waiting.computeIfAbsent(event.origin(), origin -> new TreeMap<>()).putIfAbsent(event.first(), event)
                != null) {
            return false;
        }
        size++;
        bytes += length;
        return true;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /**
     * Removes the events that no longer have to wait, in the order of each origin.
     *
     * @param visitsAll whether to go on behind an event that still waits
     */
    public void release(Predicate<Message.AnyPush> isDone, boolean visitsAll) {
        int before;
        do {
            before = size;
            waiting.values().forEach(events -> release(events, isDone, visitsAll));
            waiting.values().removeIf(Map::isEmpty);
        } while (size < before && size > 0); // events of several origins may wait for each other
    }

    private void release(
            NavigableMap<Long, Message.AnyPush> events, Predicate<Message.AnyPush> isDone, boolean visitsAll) {
        for (var next = events.firstEntry(); next != null; next = events.higherEntry(next.getKey())) {
            if (isDone.test(next.getValue())) {
                events.remove(next.getKey());
                bytes -= next.getValue().length();
                size--;
            } else if (!visitsAll) {
                return;
            }
        }
    }

    /** Adds the numbers of all waiting events. */
    public void addTo(MutableCausalContext numbers) {
        waiting.forEach((origin, events) ->
                events.values().forEach(event -> numbers.addInterval(origin, event.first(), event.last())));
    }
}
