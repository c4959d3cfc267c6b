// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.ReplicaContext;
import org.jspecify.annotations.Nullable;

/**
 * Keeps deleted operation-based objects without entries. Peers and the storage notice nothing of that. Guarded by the replica's lock, except
 * for {@link #peek}.
 */
final class Packing {

    /* A packed object has no rival, the version covers its clock, and it is in neither the indexes by name nor the change index. A lookup
     * under the lock unpacks it. Those who only read get a copy that is not part of the replica.
     *
     * An object enters its new place before it leaves the old one. So while the table cannot change, it is in at least one of them. */

    private final DeletedObjects table = new DeletedObjects();
    private final Supplier<ReplicaContext> contexts;
    private final ChangeIndex index;

    Packing(Supplier<ReplicaContext> contexts, ChangeIndex index) {
        this.contexts = contexts;
        this.index = index;
    }

    int size() {
        return table.size();
    }

    /** Packs an object, which the caller then removes. */
    void pack(ObjectEntry<?, ?, ?> entry) {
        DeletedObject object = DeletedObject.of(entry);
        table.add(object);
        object.clock().forEach(index::remove);
    }

    /** Unpacks the object with a name into a store, and returns it; null if there is none. */
    @Nullable
    ObjectEntry<?, ?, ?> unpack(String name, ObjectStore objects) {
        DeletedObject object = table.get(name);
        if (object == null) {
            return null;
        }
        ObjectEntry<?, ?, ?> entry = copyOf(object);
        object.clock().forEach((origin, event) -> index.move(origin, 0, event, entry));
        objects.put(entry);
        table.remove(name);
        return entry;
    }

    /** Returns the first entry with a name, or else a copy of the packed object, or else null. */
    @Nullable
    ObjectEntry<?, ?, ?> peek(String name, NameTable entries) {
        DeletedObject object;
        synchronized (table) {
            ObjectEntry<?, ?, ?> entry = entries.get(name);
            if (entry != null) {
                return entry;
            }
            object = table.get(name);
        }
        return object == null ? null : copyOf(object);
    }

    private ObjectEntry<?, ?, ?> copyOf(DeletedObject object) {
        return object.toEntry(contexts.get());
    }

    /** Returns copies of the packed objects with events beyond a version. */
    List<ObjectEntry<?, ?, ?>> since(VersionVector seen) {
        return table.since(seen).stream()
                .<ObjectEntry<?, ?, ?>>map(this::copyOf)
                .toList();
    }

    /** Returns the entries of a range, and between them copies of its packed objects. Objects may be unpacked meanwhile. */
    Iterator<ObjectEntry<?, ?, ?>> merge(SortedObjects entries, String low, String high) {
        return new Merger(entries, low, high);
    }

    private final class Merger implements Iterator<ObjectEntry<?, ?, ?>> {

        private final SortedObjects entries;
        private final String high;
        private @Nullable DeletedObject packed;

        /* the entries before the next packed object */
        private Iterator<ObjectEntry<?, ?, ?>> before;

        Merger(SortedObjects entries, String low, String high) {
            this.entries = entries;
            this.high = high;
            before = seek(low);
        }

        private Iterator<ObjectEntry<?, ?, ?>> seek(String low) {
            DeletedObject next = table.ceiling(low);
            packed = next != null && (high.isEmpty() || next.name().compareTo(high) < 0) ? next : null;
            return entries.between(low, packed == null ? high : packed.name()).iterator();
        }

        @Override
        public boolean hasNext() {
            return packed != null || before.hasNext();
        }

        @Override
        public ObjectEntry<?, ?, ?> next() {
            DeletedObject next = packed;
            if (before.hasNext()) {
                return before.next();
            } else if (next == null) {
                throw new NoSuchElementException();
            }
            before = seek(next.name() + '\0');
            return copyOf(next);
        }
    }
}
