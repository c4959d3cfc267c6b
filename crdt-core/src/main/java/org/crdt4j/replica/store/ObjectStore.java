// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.op.OperationObject;
import org.jspecify.annotations.Nullable;

/** The objects of a replica, by name. Guarded by the replica's lock, except for {@link #get}, {@link #find} and {@link #prepare}. */
public final class ObjectStore {

    /* two indexes of the same objects: lookups must take constant time, and scans and prefixes need an order */
    private final NameTable byName = new NameTable();
    private final SortedObjects sorted = new SortedObjects();

    /* isEmpty is called without the lock */
    private final Map<String, ObjectEntry<?, ?, ?>> unreadable = new ConcurrentSkipListMap<>();

    /* the objects that had pending operations after a change */
    private final Set<ObjectEntry<?, ?, ?>> pending = new HashSet<>();
    private final UnencodableObjects withheld = new UnencodableObjects();
    private final EmptyObjects empty = new EmptyObjects();
    private final Fingerprints fingerprints;
    private final Supplier<ReplicaContext> contexts;
    private long internalChanges;
    private Consumer<ObjectEntry<?, ?, ?>> observing = entry -> {};

    ObjectStore(ReplicaSettings settings, Supplier<ReplicaContext> contexts) {
        this.contexts = contexts;
        fingerprints = new Fingerprints(settings, sorted, empty);
    }

    /** Sets the action that connects each new live object to its listeners. */
    public void observeBy(Consumer<ObjectEntry<?, ?, ?>> action) {
        observing = action;
    }

    /** Observes the changes of an object, if there is a listener for its name. */
    public void observe(ObjectEntry<?, ?, ?> entry) {
        observing.accept(entry);
    }

    /** Creates an object that is not added to this replica yet. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> prepare(
            String name, CrdtType<T, D, C> type) {
        return ObjectEntry.of(name, type, contexts.get());
    }

    /** Returns the object with a name, null if there is none. */
    @Nullable
    public ObjectEntry<?, ?, ?> get(String name) {
        return byName.get(name);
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

    public Optional<ObjectEntry<?, ?, ?>> find(String name) {
        return Optional.ofNullable(get(name));
    }

    public boolean contains(ObjectEntry<?, ?, ?> entry) {
        return entry.isIndexed;
    }

    /** Passes on the objects with visible content. */
    public void forEachVisible(Consumer<ObjectEntry<?, ?, ?>> action) {
        startingWith("").filter(ObjectEntry::isVisible).forEach(action);
    }

    /** Returns the application's objects with a name prefix, sorted, including invisible ones. */
    public Stream<ObjectEntry<?, ?, ?>> startingWith(String prefix) {
        fingerprints.recount();
        return between(prefix, "").stream()
                .takeWhile(entry -> entry.name().startsWith(prefix))
                .filter(entry -> !entry.isInternal);
    }

    /** Returns the objects that cannot be read here, sorted by name. */
    public Collection<ObjectEntry<?, ?, ?>> unreadable() {
        return unreadable.values();
    }

    /** Returns the operation-based objects with operations that cannot take effect yet. Visits no others. */
    public List<OperationObject<?, ?, ?, ?>> withPendingOperations() {
        pending.removeIf(entry -> !hasPendingOperations(entry));
        return pending.stream().flatMap(entry -> entry.operations().stream()).toList();
    }

    private static boolean hasPendingOperations(ObjectEntry<?, ?, ?> entry) {
        return entry.crdt() instanceof OperationObject<?, ?, ?, ?> object && object.pending() > 0;
    }

    /** Must be called after every change of an object. */
    void changed(ObjectEntry<?, ?, ?> entry) {
        fingerprints.changed(entry);
        if (entry.isInternal) {
            internalChanges++;
        }
        if (hasPendingOperations(entry)) {
            pending.add(entry);
        }
    }

    /** Returns how often an internal object has changed. */
    long internalChanges() {
        return internalChanges;
    }

    /** Returns the objects that could not be sent or stored. */
    public UnencodableObjects withheld() {
        return withheld;
    }

    public Fingerprints fingerprints() {
        return fingerprints;
    }

    /** Adds an object, unless there is one with its name. */
    void addIfNew(ObjectEntry<?, ?, ?> entry) {
        if (!entry.isIndexed && get(entry.name()) == null) {
            put(entry);
        }
    }

    /** Replaces an object with another one of the same name. */
    void replace(ObjectEntry<?, ?, ?> before, ObjectEntry<?, ?, ?> after) {
        forget(before);
        fingerprints.forget(before);
        put(after);
    }

    void remove(ObjectEntry<?, ?, ?> entry) {
        forget(entry);
        unindex(byName.remove(entry.name()));
        sorted.remove(entry.name());
    }

    /** Adds an object in place of any other with its name. */
    void put(ObjectEntry<?, ?, ?> entry) {
        unindex(byName.put(entry));
        entry.isIndexed = true;
        sorted.put(entry);
        if (!entry.isReadable()) {
            unreadable.put(entry.name(), entry);
        }
        observe(entry);
    }

    private void forget(ObjectEntry<?, ?, ?> entry) {
        empty.forget(entry);
        pending.remove(entry);
        if (!entry.isReadable()) {
            unreadable.remove(entry.name());
        }
    }

    private static void unindex(@Nullable ObjectEntry<?, ?, ?> entry) {
        if (entry != null) {
            entry.isIndexed = false;
        }
    }

    /** Runs an action on each entry that may replace its live object. */
    void renewAll(Consumer<ObjectEntry<?, ?, ?>> renewal) {
        for (ObjectEntry<?, ?, ?> entry : all()) {
            renewal.accept(entry);
            observe(entry);
        }
    }

    /** Compacts an object, possibly to nothing, see {@link Crdt#compact}. */
    public void compact(ObjectEntry<?, ?, ?> entry, VersionVector stable) {
        entry.compact(stable);
        empty.compacted(entry);
    }

    /** Returns the objects that have been empty for this long. Visits only empty ones. */
    List<ObjectEntry<?, ?, ?>> emptyFor(long millis, long nowMillis) {
        fingerprints.recount();
        return empty.emptyFor(millis, nowMillis);
    }
}
