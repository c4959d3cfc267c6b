// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.map.KeyStore;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.platform.Logger;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedObject;
import org.crdt4j.replica.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * The one replicated object behind each class of this package: a {@link Summary} for each key. Thread-safe.
 *
 * <p>The object is an observed-remove map of multi-value registers. Concurrent writes of a key are all kept and are
 * joined by the reader, and a removal leaves no trace. An index is derived from the map's immutable versions and is
 * remembered by them. So it is never behind, needs no listener, and is freed when its space or shard is unloaded.
 */
final class EventTable {

    static final Logger LOGGER = Logger.named("org.crdt4j.events");

    /** The number of keys that the upkeep changes in one update. Other threads get the lock between two updates. */
    static final int BATCH = 500;

    private final ReplicatedObject<
                    ObservedRemoveMap<String, MultiValueRegister<List<?>>, DotFun<List<?>>, ValueChange<Set<List<?>>>>,
                    ?,
                    ?>
            object;
    private final boolean isInTransaction;
    final Lateness lateness;

    EventTable(ReplicaObjects objects, String name, Lateness lateness) {
        this.object = objects.object(name, ObservedRemoveMap.of(MultiValueRegister.<List<?>>type()));
        this.isInTransaction = objects instanceof Transaction;
        this.lateness = Objects.requireNonNull(lateness, "lateness");
    }

    String name() {
        return object.name();
    }

    Instant now() {
        return Instant.ofEpochMilli(object.wallMillis());
    }

    /** Returns the number of the replica, which a restart from a storage keeps. */
    long writer() {
        return object.writer().id();
    }

    Payload payload(Object value, Instant time) {
        Objects.requireNonNull(value, "value");
        return Payload.of(Objects.requireNonNull(time, "time"), value, object.encode(value));
    }

    /** Returns the present time for an upkeep, whose actions must not run under the lock of a transaction. */
    Instant beginUpkeep() {
        if (isInTransaction) {
            throw new IllegalStateException("call upkeep of '" + name() + "' outside of update(tx -> ...)");
        }
        return now();
    }

    <R> R read(Function<Rows, R> query) {
        return object.read(map -> query.apply(new Rows(map)));
    }

    <S extends Summary<S>> Optional<S> find(String key, Layout<S> layout) {
        Objects.requireNonNull(key, "key");
        return read(rows -> Optional.ofNullable(rows.get(key, layout)));
    }

    <I extends Index<I>> I index(I empty) {
        return read(rows -> rows.index(empty));
    }

    /** Makes changes as one event. */
    <R> R update(Function<Rows, R> changes) {
        List<R> result = new ArrayList<>(1);
        object.update(map -> result.add(changes.apply(new Rows(map))));
        return result.get(0);
    }

    /** Changes the keys that still have a summary, in batches. A summary may have changed since its key was chosen. */
    <S extends Summary<S>> void updateEach(List<String> keys, Layout<S> layout, Edit<S> edit) {
        for (int from = 0; from < keys.size(); from += BATCH) {
            List<String> batch = keys.subList(from, Math.min(keys.size(), from + BATCH));
            object.update(map -> {
                Rows rows = new Rows(map);
                for (String key : batch) {
                    S summary = rows.get(key, layout);
                    if (summary != null) {
                        edit.apply(rows, key, summary);
                    }
                }
            });
        }
    }

    /** Logs one warning for a number of keys, unless there are none. */
    void warn(String what, List<String> keys) {
        if (!keys.isEmpty()) {
            List<String> first = keys.subList(0, Math.min(keys.size(), 20));
            LOGGER.log(Logger.Level.WARNING, "'" + name() + "' " + what + " (" + keys.size() + " in all): " + first);
        }
    }

    /** A change of one key. */
    interface Edit<S> {
        void apply(Rows rows, String key, S summary);
    }

    /** The table during one read or update. */
    final class Rows {
        private final ObservedRemoveMap<String, MultiValueRegister<List<?>>, DotFun<List<?>>, ?> map;

        private Rows(ObservedRemoveMap<String, MultiValueRegister<List<?>>, DotFun<List<?>>, ?> map) {
            this.map = map;
        }

        <S extends Summary<S>> @Nullable S get(String key, Layout<S> layout) {
            Set<List<?>> values =
                    map.<Set<List<?>>>read(key, MultiValueRegister::value).orElse(Set.of());
            for (List<?> stored : values) {
                if (!layout.matches(stored)) {
                    throw new IncompatibleTypeException("'" + name()
                            + "' was written by another class of org.crdt4j.events: give each one a name of its own");
                }
            }
            return layout.read(values);
        }

        void put(String key, Summary<?> summary) {
            map.update(key, register -> register.assign(summary.stored()));
        }

        void remove(String key) {
            map.remove(key);
        }

        /**
         * Applies the rule for lateness, and records a timely event. The clock is read under the replica's lock, so a
         * peer that has caught up with this replica has all events that were accepted until then.
         *
         * @param hasEvent whether a stored summary already has the event
         */
        <S extends Summary<S>> Arrival accept(
                String key, Layout<S> layout, S event, Instant time, Predicate<S> hasEvent) {
            Arrival arrival = lateness.of(Objects.requireNonNull(time, "time"), now());
            S known = get(key, layout);
            if (arrival == Arrival.NEW) {
                S joined = known == null ? event : known.join(event);
                if (!joined.equals(known)) {
                    put(key, joined);
                }
            }
            return known != null && hasEvent.test(known) ? Arrival.REPEATED : arrival;
        }

        /** Returns the index that begins with a constant. It takes time for the changes since its last use. */
        <I extends Index<I>> I index(I empty) {
            DotMap<String, KeyStore<DotFun<List<?>>>> present = map.frozenStore();
            Supplier<I> whole = () -> empty.with(changes(DotMap.empty(), present));
            return present.derived(empty, unused -> whole.get(), (known, other) -> {
                List<Index.Change> changes = changes(other, present);
                return known.canApply(changes) ? known.with(changes) : whole.get();
            });
        }
    }

    private static List<Index.Change> changes(
            DotMap<String, KeyStore<DotFun<List<?>>>> from, DotMap<String, KeyStore<DotFun<List<?>>>> to) {
        List<Index.Change> changes = new ArrayList<>();
        from.forEachDifference(
                to,
                (key, before, after) -> changes.add(new Index.Change(
                        key,
                        before == null ? List.of() : before.child().values(),
                        after == null ? List.of() : after.child().values())));
        changes.sort(Comparator.comparing(change -> change.after().isEmpty()));
        return changes;
    }
}
