// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.ReplicaObjects;
import org.jspecify.annotations.Nullable;

/**
 * The latest value of each key, by the time of its event, such as the position of each driver. Thread-safe.
 *
 * <p>A key disappears when it has been silent for a time, which counts from its latest event. So no late or repeated
 * event brings it back. Of two events with equal times, a removal wins, and otherwise the value whose bytes have the
 * greater hash. An event and {@link #get} take constant time.
 *
 * @param <V> the values; they must be immutable, and of a class that the codec knows
 */
public final class LatestValues<V> {

    private static final Layout<Newest> LAYOUT =
            new Layout<>(1, stored -> new Newest((Instant) stored.get(1), Payload.read(stored.get(2))));
    private static final ByTime EMPTY = new ByTime(SortedTree.empty());

    private final EventTable table;
    private final Duration silence;

    /**
     * A value with the time of its event.
     *
     * @param age the time from the event to the read, which is never negative
     */
    public record Reading<V>(V value, Instant time, Duration age) {}

    private LatestValues(EventTable table, Duration silence) {
        this.table = table;
        this.silence = Lateness.checked(silence, "silence");
    }

    /**
     * Returns the values with a name in a replica, a space, Kafka's objects or a transaction.
     *
     * @param silence for how long after its event a value is shown
     */
    public static <V> LatestValues<V> of(ReplicaObjects objects, String name, Lateness lateness, Duration silence) {
        return new LatestValues<>(new EventTable(objects, name, lateness), silence);
    }

    /** Records the value that a key had at a time. */
    public Arrival put(String key, V value, Instant time) {
        return accept(key, new Newest(time, table.payload(value, time)));
    }

    /** Records that a key has ended at a time, as when a driver signs off. Only a value with a later time shows it again. */
    public Arrival remove(String key, Instant time) {
        return accept(key, new Newest(time, null));
    }

    private Arrival accept(String key, Newest event) {
        Keys.checked(key, "key");
        return table.update(rows -> rows.accept(
                key, LAYOUT, event, event.time, known -> known.join(event).equals(known)));
    }

    /** {@return the latest value of a key, or nothing if the key is removed or silent} */
    public Optional<Reading<V>> get(String key) {
        return table.find(key, LAYOUT).flatMap(newest -> reading(newest, table.now()));
    }

    /** {@return an immutable map of all keys that have a value, with the oldest value first} */
    public Map<String, Reading<V>> snapshot() {
        Instant now = table.now();
        Map<String, Reading<V>> all = new LinkedHashMap<>();
        for (Map.Entry<TimedKey, Newest> entry : table.index(EMPTY).all.from(new TimedKey(now.minus(silence), ""))) {
            reading(entry.getValue(), now)
                    .ifPresent(reading -> all.put(entry.getKey().key(), reading));
        }
        return Collections.unmodifiableMap(all);
    }

    @SuppressWarnings("unchecked") // as in a map, the caller chooses the class of the values
    private Optional<Reading<V>> reading(Newest newest, Instant now) {
        if (newest.payload == null || newest.time.isBefore(now.minus(silence))) {
            return Optional.empty();
        }
        Duration age = Duration.between(newest.time, Summary.later(newest.time, now));
        return Optional.of(new Reading<>((V) newest.payload.value(), newest.time, age));
    }

    /** Frees the memory of silent keys. Call it periodically; reads do not depend on it. */
    public void upkeep() {
        Instant limit = table.lateness.closedBefore(table.beginUpkeep()).minus(silence);
        table.updateEach(TimedKey.before(limit, table.index(EMPTY).all), LAYOUT, (rows, key, newest) -> {
            if (newest.time.isBefore(limit)) {
                rows.remove(key);
            }
        });
    }

    /** The newest event of a key. A removal has no payload. */
    private record Newest(Instant time, @Nullable Payload payload) implements Summary<Newest> {
        @Override
        public Newest join(Newest other) {
            if (!time.equals(other.time)) {
                return time.isAfter(other.time) ? this : other;
            }
            return payload == null || (other.payload != null && payload.hash() >= other.payload.hash()) ? this : other;
        }

        @Override
        public List<?> stored() {
            return LAYOUT.of(time, Payload.stored(payload));
        }
    }

    private record ByTime(SortedTree<TimedKey, Newest> all) implements Index<ByTime> {
        @Override
        public ByTime with(List<Change> changes) {
            SortedTree<TimedKey, Newest> next = all;
            for (Change change : changes) {
                Newest before = LAYOUT.read(change.before());
                Newest after = LAYOUT.read(change.after());
                next = before == null ? next : next.without(new TimedKey(before.time, change.key()));
                next = after == null ? next : next.with(new TimedKey(after.time, change.key()), after);
            }
            return new ByTime(next);
        }
    }
}
