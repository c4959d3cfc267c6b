// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The objects of a replica by name. Guarded by the replica's lock, except for {@link #get}. */
public final class ObjectsByName {

    /* the same objects twice: finding one must not take longer the more there are, and scans and prefixes need an order */
    private final Map<String, ObjectEntry<?, ?, ?>> byName = new ConcurrentHashMap<>();
    private final NavigableMap<String, ObjectEntry<?, ?, ?>> sorted = new TreeMap<>();

    /** The object of a name, null if there is none. */
    @Nullable
    ObjectEntry<?, ?, ?> get(String name) {
        return byName.get(name);
    }

    /** Adds an object, or puts it in the place of another one of its name. */
    void put(ObjectEntry<?, ?, ?> entry) {
        unindex(byName.put(entry.name(), entry));
        entry.isIndexed = true;
        sorted.put(entry.name(), entry);
    }

    void remove(ObjectEntry<?, ?, ?> entry) {
        unindex(byName.remove(entry.name()));
        sorted.remove(entry.name());
    }

    private static void unindex(@Nullable ObjectEntry<?, ?, ?> entry) {
        if (entry != null) {
            entry.isIndexed = false;
        }
    }

    /** All objects, sorted by name. */
    public Collection<ObjectEntry<?, ?, ?>> all() {
        return sorted.values();
    }

    /** The objects named from {@code low} up to, and without, {@code high}; an empty {@code high} is the end. */
    public Collection<ObjectEntry<?, ?, ?>> between(String low, String high) {
        return (high.isEmpty() ? sorted.tailMap(low, true) : sorted.subMap(low, true, high, false)).values();
    }

    /** The name that comes so many names after another, empty if there is none. */
    public String nameAfter(String name, int names) {
        return between(name, "").stream()
                .skip(names)
                .map(ObjectEntry::name)
                .findFirst()
                .orElse("");
    }

    /** The application's objects whose names begin so, sorted. */
    Stream<ObjectEntry<?, ?, ?>> startingWith(String prefix) {
        return between(prefix, "").stream()
                .takeWhile(entry -> entry.name().startsWith(prefix))
                .filter(entry -> !Retirements.isInternal(entry.name()));
    }
}
