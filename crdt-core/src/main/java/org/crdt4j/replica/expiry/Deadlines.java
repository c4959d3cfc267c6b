// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One deadline for each key. All operations take O(log n). Times are nanoseconds since the replica was opened. */
final class Deadlines<K> {

    private record Deadline<K>(K key, long at, long number) {}

    private static final Comparator<Deadline<?>> ORDER =
            Comparator.<Deadline<?>>comparingLong(Deadline::at).thenComparingLong(Deadline::number);

    /* most replicas never have a deadline */
    private Map<K, Deadline<K>> byKey = Collections.emptyMap();
    private NavigableSet<Deadline<K>> own = Collections.emptyNavigableSet();
    private NavigableSet<Deadline<K>> ofOthers = Collections.emptyNavigableSet();
    private long numbers;

    /** Sets a deadline. Unless it belongs to a write of this replica, it is due after a grace. */
    void set(K key, long at, boolean isOwn) {
        if (numbers == 0) {
            byKey = new HashMap<>();
            own = new TreeSet<>(ORDER);
            ofOthers = new TreeSet<>(ORDER);
        }
        cancel(key);
        Deadline<K> deadline = new Deadline<>(key, at, numbers++);
        byKey.put(key, deadline);
        (isOwn ? own : ofOthers).add(deadline);
    }

    void cancel(K key) {
        Deadline<K> deadline = byKey.remove(key);
        if (deadline != null && !own.remove(deadline)) {
            ofOthers.remove(deadline);
        }
    }

    Set<K> keys() {
        return Collections.unmodifiableSet(byKey.keySet());
    }

    /** Returns the deadline of a key; {@link Long#MAX_VALUE} if it has none. */
    long of(K key) {
        Deadline<K> deadline = byKey.get(key);
        return deadline == null ? Long.MAX_VALUE : deadline.at;
    }

    /** Returns the earliest deadline; {@link Long#MAX_VALUE} if there is none. */
    long earliest() {
        return Math.min(
                own.isEmpty() ? Long.MAX_VALUE : own.first().at,
                ofOthers.isEmpty() ? Long.MAX_VALUE : ofOthers.first().at);
    }

    /** Removes and returns a key that is due; null if there is none. */
    @Nullable
    K poll(long now, long grace) {
        K key = first(own, now);
        key = key == null ? first(ofOthers, now - grace) : key;
        if (key != null) {
            cancel(key);
        }
        return key;
    }

    private @Nullable K first(NavigableSet<Deadline<K>> queue, long latest) {
        return queue.isEmpty() || queue.first().at > latest ? null : queue.first().key;
    }
}
