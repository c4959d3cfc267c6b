// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/** Records which objects were changed together, so that an answer sends them in one message. Not thread-safe. */
public final class AtomicEvents {

    /* A peer that lacks an event also lacks all later events of that origin. So only the latest event is kept for each origin and group
     * of objects. If there are more groups than the limit, the oldest is dropped; a peer that still lacks its event may then receive its
     * objects in separate messages. */

    public static final int MAX_EVENTS = 1 << 16;

    /**
     * An event on several objects.
     *
     * @param origin the replica that made it
     * @param last its last number
     * @param names the objects, sorted
     */
    public record Event(ReplicaId origin, long last, List<String> names) {

        public Event {
            names = names.stream().sorted().toList();
        }
    }

    /* The objects that an origin changes together. Each transaction looks up its group, so the hash is cached. */
    private static final class Group {

        private final ReplicaId origin;
        private final List<String> names;
        private final int hash;

        Group(Event event) {
            origin = event.origin;
            names = event.names;
            hash = 31 * origin.hashCode() + names.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Group group
                    && hash == group.hash
                    && origin.equals(group.origin)
                    && names.equals(group.names);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** Objects that must be sent in one message, and the events that link them. */
    public record Unit(Set<String> names, Set<Event> events) {}

    private final int maxEvents;
    private final Map<Group, Event> latest = new LinkedHashMap<>();
    private final Map<String, Set<Group>> byName = new HashMap<>();

    public AtomicEvents(int maxEvents) {
        this.maxEvents = maxEvents;
    }

    public boolean isEmpty() {
        return latest.isEmpty();
    }

    public Collection<Event> all() {
        return latest.values();
    }

    public void add(Event event) {
        Group group = new Group(event);
        Event present = latest.get(group);
        if (present != null) {
            if (present.last < event.last) {
                latest.remove(group);
                latest.put(group, event);
            }
            return;
        }
        latest.put(group, event);
        event.names.forEach(name ->
                byName.computeIfAbsent(name, key -> new LinkedHashSet<>()).add(group));
        if (latest.size() > maxEvents) {
            remove(latest.keySet().iterator().next());
        }
    }

    /** Gives an event another origin. */
    public void rename(Event event, ReplicaId origin) {
        remove(new Group(event));
        add(new Event(origin, event.last, event.names));
    }

    private void remove(Group group) {
        latest.remove(group);
        for (String name : group.names) {
            Set<Group> rest = byName.getOrDefault(name, Set.of());
            rest.remove(group);
            if (rest.isEmpty()) {
                byName.remove(name);
            }
        }
    }

    /** Returns the objects that a peer at this version must receive with an object: those changed with it, transitively. */
    public Unit unit(String name, VersionVector seen) {
        Unit unit = new Unit(new LinkedHashSet<>(), new LinkedHashSet<>());
        Deque<String> open = new ArrayDeque<>(List.of(name));
        unit.names.add(name);
        while (!open.isEmpty()) {
            for (Group group : byName.getOrDefault(open.removeFirst(), Set.of())) {
                Event event = Objects.requireNonNull(latest.get(group));
                if (event.last > seen.get(event.origin) && unit.events.add(event)) {
                    event.names.stream().filter(unit.names::add).forEach(open::addLast);
                }
            }
        }
        return unit;
    }
}
