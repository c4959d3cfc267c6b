// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.Collection;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The objects of a replica by name. Guarded by the replica's lock, except for {@link #get}. */
public final class ObjectsByName {

    /* two indexes of the same objects: lookups must take constant time, and scans and prefixes need an order */
    private final NameTable byName = new NameTable();
    private final SortedObjects sorted = new SortedObjects();

    /** Returns the object with a name, null if there is none. */
    @Nullable
    public ObjectEntry<?, ?, ?> get(String name) {
        return byName.get(name);
    }

    /** Adds an object, replacing any other with its name. */
    void put(ObjectEntry<?, ?, ?> entry) {
        unindex(byName.put(entry));
        entry.isIndexed = true;
        sorted.put(entry);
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

    public int size() {
        return byName.size();
    }

    /** Returns all objects, sorted by name. */
    public Collection<ObjectEntry<?, ?, ?>> all() {
        return between("", "");
    }

    /** Returns the objects from {@code low} inclusive to {@code high} exclusive; an empty {@code high} means no bound. */
    public Collection<ObjectEntry<?, ?, ?>> between(String low, String high) {
        return sorted.between(low, high);
    }

    /** Returns the name a given number of positions after another, empty if there is none. */
    public String nameAfter(String name, int names) {
        return between(name, "").stream()
                .skip(names)
                .map(ObjectEntry::name)
                .findFirst()
                .orElse("");
    }

    /** Returns the application's objects with a name prefix, sorted. */
    Stream<ObjectEntry<?, ?, ?>> startingWith(String prefix) {
        return between(prefix, "").stream()
                .takeWhile(entry -> entry.name().startsWith(prefix))
                .filter(entry -> !Retirements.isInternal(entry.name()));
    }
}
